# Offline use and updates.
offline-version = Paxoscope { $version }.
help-licenses = Licences
offline-ready = Available offline.
offline-filling = Saving for offline use…
offline-take = Save for offline use (3 MB)
offline-take-pictures = Save for offline use, with { $size } MB of pictures
offline-pictures-missing = Only the pictures that you have viewed are saved.
offline-update = A new version is ready. Updating keeps your run.
offline-update-now = Update
offline-update-later = Later
offline-failed = Paxoscope could not be saved for offline use. Check your connection and free storage.

download-pending = Loading…
download-unbuilt = The lab, the checks and the exports are still being built. This continues by itself in a minute or two.
download-failed = Part of the page did not load. Check your connection. Your work is unchanged.
download-replaced = Paxoscope has been updated since you opened it. Reload the page to go on; your work is kept.
download-reload = Reload
