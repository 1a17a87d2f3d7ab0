import type { LogLine } from './read-log.ts'

/** Each operation with its task types, and the lines that give it away. One that contains others comes before them. */
const operations = [
  [
    'restore',
    /restore$/,
    /unable to restore|restore vma archive|restore failed|vma extract|pbs-restore|^recovering backed-up/,
  ],
  [
    'backup',
    /^(?:vzdump|backup)$/,
    /Backup of VM \d|^job errors|Backup job f|qmp command 'backup'|backup write data|vma_queue_write|creating vzdump archive/,
  ],
  [
    'migration',
    /migrate(?:all)?$/,
    /starting migration of|migration (?:aborted|problems|finished)|online migrate failure/,
  ],
  ['replication', /^replication$/, /replication job|__replicate_/i],
  ['copy', /clone$|move|import|^imgcopy$/, /clone failed|create full clone|storage migration failed|copy failed/],
  ['start', /start(?:all)?$|reboot$/, /start failed|startup for container|lxc[-_]start|lxc\.hook\.pre-start/],
  ['stop', /shutdown$|stop(?:all)?$/, /powerdown failed|lxc-stop/],
  ['snapshot', /snapshot$|rollback$/, /^snapshotting |savevm-|snapshot create failed/],
  ['create', /create$/, /unable to create (?:CT|VM)/],
  ['apt', /^apt/, /apt-get|^(?:Err|Hit|Ign|Get):\d|^[EW]: |enterprise\.proxmox\.com|^dpkg: /],
  ['certificate', /^acme/, /ACME|validating challenge/],
  ['join', /^clusterjoin$/, /join a cluster|Cluster join|Establishing API connection/],
  ['download', /^download$/, /^downloading http|download failed/],
] as const

export type Operation = (typeof operations)[number][0]

export function operationOf(type: string | null | undefined, lines: readonly LogLine[]): Operation | null {
  const found =
    operations.find(([, types]) => types.test(type ?? '')) ??
    operations.find(([, , sign]) => lines.some(({ text }) => sign.test(text)))
  return found?.[0] ?? null
}
