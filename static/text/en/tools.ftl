# What the page says of its tools: pictures, traces and codes, which are made beside it.

tools-code = The QR code is being drawn …
tools-save = “{ $name }” is being prepared …
tools-open = The file is being read …
tools-again = Try again

problem-tools-lost = The background task has stopped, possibly because it ran out of memory. Your run is unchanged.
problem-no-png = The picture is too large for this browser to draw it as PNG. Take fewer steps, or SVG.
problem-tools-other = The page has been renewed since you opened it. Reload it for pictures, files and traces; your run is kept.
problem-not-loaded = The page did not load completely. Reload it.
