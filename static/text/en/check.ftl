# The sandbox's model checker panel.
nav-check = Check
command-check = Check every schedule
check-title = Check every schedule
check-close = Back to settings
