// The texts of the pages that run without the WebAssembly module and its message catalogue.

const en = {
  language: "en",
  code: "Room code",
  enter: "Join",
  badCode: "A room code has six letters and digits.",
  changeRoom: "Change room",
  connecting: "Connecting…",
  waiting: "You have joined. The next question will appear here.",
  choose: "Choose an answer. Votes are anonymous.",
  again: "The question is asked again. Choose an answer.",
  sending: "Sending your answer…",
  received: "Your answer was received. You can change it until the vote closes.",
  closed: "The vote is closed.",
  tooLate: "The vote closed before your last answer was confirmed.",
  right: "Your answer is right.",
  solution: "The right answer is marked.",
  rightMark: "Right answer",
  ownMark: "Your answer",
  step: "Open this step",
  earlier: "Earlier questions",
  unknownRoom: "No room has this code at the moment. Check it against the screen.",
  full: "The room is full. Trying again…",
  offline: "No connection. Trying again…",
  brokenLink: "This link is incomplete. Copy the whole lecturer’s link from the terminal.",
  noStorage: "Live questions need browser storage. Allow it for this site, and open the link again.",
};

/** @type {typeof en} */
const de = {
  language: "de",
  code: "Raumcode",
  enter: "Beitreten",
  badCode: "Ein Raumcode hat sechs Buchstaben und Ziffern.",
  changeRoom: "Raum wechseln",
  connecting: "Verbindung wird aufgebaut …",
  waiting: "Du bist dabei. Die nächste Frage erscheint hier.",
  choose: "Wähle eine Antwort. Die Abstimmung ist anonym.",
  again: "Die Frage wird noch einmal gestellt. Wähle eine Antwort.",
  sending: "Deine Antwort wird gesendet …",
  received: "Deine Antwort ist angekommen. Du kannst sie bis zum Ende der Abstimmung ändern.",
  closed: "Die Abstimmung ist beendet.",
  tooLate: "Die Abstimmung endete, bevor deine letzte Antwort bestätigt wurde.",
  right: "Deine Antwort ist richtig.",
  solution: "Die richtige Antwort ist markiert.",
  rightMark: "Richtige Antwort",
  ownMark: "Deine Antwort",
  step: "Diesen Schritt öffnen",
  earlier: "Frühere Fragen",
  unknownRoom: "Zurzeit hat kein Raum diesen Code. Vergleiche ihn mit der Leinwand.",
  full: "Der Raum ist voll. Neuer Versuch …",
  offline: "Keine Verbindung. Neuer Versuch …",
  brokenLink: "Dieser Link ist unvollständig. Kopiere den ganzen Link für Lehrende aus dem Terminal.",
  noStorage: "Live-Fragen brauchen den Speicher des Browsers. Erlaube ihn für diese Seite und öffne den Link erneut.",
};

const preferred = navigator.languages.map((tag) => [en, de].find((texts) => texts.language === tag.split("-")[0]));

export const TEXTS = preferred.find(Boolean) ?? en;
document.documentElement.lang = TEXTS.language;
