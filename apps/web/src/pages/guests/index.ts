export { BackupCell as LastBackup } from './guest-cells.tsx'
