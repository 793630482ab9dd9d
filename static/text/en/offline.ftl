# Use without a network, new versions.
offline-version = Paxoscope { $version }.
offline-ready = Works without a network.
offline-filling = Being made ready for use without a network…
offline-take = Keep for use without a network (1 MB)
offline-update = A new version is ready. Your run stays.
offline-update-now = Update
offline-update-later = Later
offline-failed = Paxoscope could not be saved for offline use. Check your connection and free storage.
