export { BackupMenu } from './BackupMenu.tsx'
