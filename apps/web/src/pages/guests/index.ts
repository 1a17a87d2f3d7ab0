export { Backup as LastBackup } from './guest-cells.tsx'
