//! The questions that the class missed most.

use super::report::printable;
use super::roster::Row;
use app::homework::{AnswerKey, ItemMark, KeyItem, Marks};
use std::cmp::Reverse;

const LISTED_MAX: usize = 10;

struct Missed {
    wrong: usize,
    /// The number of students who got this far.
    reached: usize,
    lines: Vec<String>,
}

/// Lists the questions, tasks and test problems that the most students got wrong at the first try.
pub fn summary(key: &AnswerKey, rows: &[Row]) -> String {
    let counted = rows.iter().filter(|row| row.is_current());
    let class: Vec<&Marks> = counted.filter_map(|row| Some(&row.work.as_ref()?.marks)).collect();
    let mut list = Vec::new();
    for (index, lesson) in key.lessons().iter().enumerate() {
        for (position, item) in lesson.items.iter().enumerate() {
            let marks: Vec<ItemMark> =
                class.iter().filter_map(|marks| marks.lessons[index][position]).collect();
            let heading = format!("{}: {}", lesson.slug, item.text);
            list.push(Missed {
                wrong: marks.iter().filter(|mark| !mark.first).count(),
                reached: marks.len(),
                lines: [heading]
                    .into_iter()
                    .chain(popular_mistake(item, &marks))
                    .chain(skips(&marks))
                    .collect(),
            });
        }
    }
    let tests: Vec<&Vec<Option<bool>>> = class.iter().filter_map(|marks| marks.test.as_ref()).collect();
    list.extend(AnswerKey::test_lessons().enumerate().map(|(index, lesson)| Missed {
        wrong: tests.iter().filter(|test| test[index] == Some(false)).count(),
        reached: tests.iter().filter(|test| test[index].is_some()).count(),
        lines: vec![format!("final test: problem {}, taught in {lesson}", index + 1)],
    }));
    list.retain(|missed| missed.wrong > 0);
    list.sort_by_key(|missed| (Reverse(missed.wrong), missed.reached));
    let entries = list.iter().take(LISTED_MAX).map(|Missed { wrong, reached, lines }| {
        let lines: Vec<String> = lines.iter().map(|line| printable(line)).collect();
        format!("{:>12}  {}\n", format!("{wrong} of {reached}"), lines.join(&format!("\n{:14}", "")))
    });
    let entries: String = entries.collect();
    if entries.is_empty() { entries } else { format!("\nMissed most at the first try:\n{entries}") }
}

fn popular_mistake(item: &KeyItem, marks: &[ItemMark]) -> Option<String> {
    let votes = |option| marks.iter().filter(|mark| !mark.first && mark.first_choice == Some(option)).count();
    let options = item.options.iter().enumerate().map(|(option, text)| (votes(option), text));
    let (count, text) = options.rev().max_by_key(|(count, _)| *count).filter(|(count, _)| *count > 0)?;
    Some(format!("{count} chose: {text}"))
}

fn skips(marks: &[ItemMark]) -> Option<String> {
    let count = marks.iter().filter(|mark| !mark.first && mark.first_choice.is_none()).count();
    (count > 0).then(|| format!("{count} skipped it"))
}
