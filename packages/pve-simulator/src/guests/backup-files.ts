import { crc32 } from 'node:zlib'

/** A file's content, a directory, or an entry without content such as a link (`l`) or hard link (`h`). */
export type BackupEntry = Buffer | BackupDirectory | 'l' | 'h'
export type BackupDirectory = { readonly isDisk?: true; readonly entries: Readonly<Record<string, BackupEntry>> }

const directory = (entries: BackupDirectory['entries']): BackupDirectory => ({ entries })
const disk = (entries: BackupDirectory['entries']): BackupDirectory => ({ isDisk: true, entries })

export const isDirectory = (entry: BackupEntry): entry is BackupDirectory =>
  typeof entry === 'object' && !Buffer.isBuffer(entry)

const rootFileSystem = (name: string): BackupDirectory['entries'] => ({
  bin: 'l',
  etc: directory({
    hostname: Buffer.from(`${name}\n`),
    hosts: Buffer.from(`127.0.0.1 localhost\n127.0.1.1 ${name}\n`),
    motd: Buffer.alloc(0),
    ssh: directory({ sshd_config: Buffer.from('PermitRootLogin prohibit-password\n') }),
  }),
  home: directory({
    'notes.txt': Buffer.from('Water the plants.\n'),
    'notes-copy.txt': 'h',
    '发票 2026.txt': Buffer.from('42.00\n'),
    '<b>"draft"\n.html': Buffer.from('<b>draft</b>\n'),
  }),
  var: directory({ log: directory({ syslog: Buffer.from(`${name} systemd[1]: Started.\n`.repeat(20_000)) }) }),
})

/** What Proxmox Backup Server shows of a backup: a container's archive, or a VM's disks with their partitions. */
export const backupTree = (isContainer: boolean, name: string): BackupDirectory =>
  isContainer
    ? directory({ 'root.pxar.didx': directory(rootFileSystem(name)) })
    : directory({ 'drive-scsi0.img.fidx': disk({ part: disk({ '1': disk(rootFileSystem(name)) }) }) })

function filesIn({ entries }: BackupDirectory, prefix: string): [string, Buffer][] {
  return Object.entries(entries).flatMap(([name, entry]): [string, Buffer][] => {
    if (Buffer.isBuffer(entry)) return [[`${prefix}${name}`, entry]]
    return isDirectory(entry) ? filesIn(entry, `${prefix}${name}/`) : []
  })
}

const littleEndian = (...fields: readonly (readonly [bytes: number, value: number])[]): Buffer =>
  Buffer.concat(
    fields.map(([bytes, value]) => {
      const field = Buffer.alloc(bytes)
      field.writeUIntLE(value, 0, bytes)
      return field
    }),
  )

/** An uncompressed zip archive with UTF-8 names (APPNOTE.TXT, section 4.3). */
export function zipOf(tree: BackupDirectory, name: string): Buffer {
  const files: Buffer[] = []
  const index: Buffer[] = []
  let offset = 0
  for (const [path, data] of filesIn(tree, `${name}/`)) {
    const encoded = Buffer.from(path)
    const size = [4, data.length] as const
    const head = littleEndian(
      [2, 20],
      [2, 0x800],
      [4, 0],
      [2, 0x21],
      [4, crc32(data)],
      size,
      size,
      [2, encoded.length],
      [2, 0],
    )
    const file = Buffer.concat([littleEndian([4, 0x04034b50]), head, encoded, data])
    files.push(file)
    index.push(
      Buffer.concat([littleEndian([4, 0x02014b50], [2, 20]), head, littleEndian([6, 0], [4, 0], [4, offset]), encoded]),
    )
    offset += file.length
  }
  const count = [2, index.length] as const
  const listed = Buffer.concat(index)
  const end = littleEndian([4, 0x06054b50], [4, 0], count, count, [4, listed.length], [4, offset], [2, 0])
  return Buffer.concat([...files, listed, end])
}
