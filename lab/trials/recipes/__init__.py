"""The recipes of the manual, with the commands of their pages."""
