@rem Scripts in package.json begin with "exec", so that signals reach Node. Windows lacks that command and finds this file.
@%*
