# Status and errors of the worker that generates pictures, traces and QR codes.

tools-code = Generating the QR code…
tools-save = Preparing “{ $name }”…
tools-open = Reading the file…
tools-again = Try again

problem-tools-lost = The background task has stopped, possibly because it ran out of memory. Your run is unchanged.
problem-no-png = The picture is too large for this browser to export as PNG. Select fewer steps, or use SVG.
problem-tools-other = Paxoscope has been updated since you opened it. Reload the page to use pictures, files and traces; your run is kept.
tools-replay = Replaying the run … { $percent }%
export-itf-unreadable = Paxoscope cannot reopen this trace, because it exceeds { $megabytes } MB or { $states } states. Save a run file to keep the run.
export-file-unreadable = Paxoscope cannot reopen this file, because it exceeds { $megabytes } MB.
export-mermaid-too-long = The diagram has { $length } characters, but Mermaid renders at most { $limit }. Export fewer steps, or use SVG.
export-no-grid = This run has no table to export in that format.
export-itf-huge = This trace would exceed { $megabytes } MB. Save a run file and convert it with “paxoscope export FILE --itf TRACE”.
