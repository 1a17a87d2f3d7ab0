export const storageSetup = {
  noPlan: 'The plan appears once the required fields are filled in',
  scan: 'Scan',
  'scanNeeds-server': 'Enter the server first',
  'scanNeeds-node': 'No node is online',
  scanFound: 'Found from {{node}}:',
  scanNothing: 'Nothing found. A scan uses no account, so type the name.',
  scanNothingNfs: 'Nothing found. If the server only offers NFS version 4, type the export and select that version.',
  keyGenerate: 'Generate and download key',
  keyChoose: 'Choose key file',
  keyDownload: 'Download again',
  keyShownOnce: 'Save this key now. Steward shows the key only here and keeps no copy.',
  keyChosen: 'Key {{fingerprint}}',
  'key-invalid': 'This file is not a key of Proxmox Backup Server',
  'key-passphrase':
    'PVE cannot use a key with a passphrase. Remove the passphrase with “proxmox-backup-client key change-passphrase --kdf none”.',
} as const
