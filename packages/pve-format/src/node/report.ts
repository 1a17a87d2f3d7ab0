/** What `GET /nodes/{node}/report` contains. Files and commands that have failed are only listed in `failed`. */
export type NodeReport = {
  /** By path. */
  files: Readonly<Record<string, string>>
  /** By command line. */
  outputs: Readonly<Record<string, string>>
  failed: readonly string[]
}

// Configuration files have comments that look like headings, so only the report's own programs count
// (pve-manager: PVE/Report.pm).
const programs =
  'hostname$|date -R|cat /(?:etc|proc)/\\S+(?: 2>/dev/null)?$|pveversion|pvesubscription|pvenode apt history|nvme list-subsys$|apt-cache|apt-mark|lscpu$|pvesh get|top -|head /|pvesm status|' +
  'findmnt --ascii|df --human|proxmox-boot-tool status|qm list$|pct list$|ip -details|ethtool \\S+$|iptables-save|pvecm |ha-manager |dmidecode|' +
  "lspci|lsblk --ascii|ls -l /dev/disk/by-\\*|iscsiadm|[plv][vg]s$|zpool (?:status|list -v)$|zfs list|z?arcstat$|pveceph |ceph |multipath -|output '/"
const heading = new RegExp(`^# (?=${programs})(.+)$`)
const sectionTitle = /^==== (.+) ====$/

type Block = { command: string; lines: string[] }

function blocksOf(text: string): Block[] {
  const blocks: Block[] = []
  const lines = text.split('\n')
  for (const [index, line] of lines.entries()) {
    // A guest's notes are comments without empty lines between them, so they cannot start a block.
    const mayStart = lines[index - 1] === '' || /^# output '\/.*' file\(s\)$/.test(line)
    const command = mayStart ? (heading.exec(line)?.[1] ?? sectionTitle.exec(line)?.[0]) : undefined
    const current = blocks.at(-1)
    const isInNotes = lines[index - 1] !== '' && /^cat \/etc\/pve\/(lxc|qemu-server)\//.test(current?.command ?? '')
    if (command === undefined || isInNotes) current?.lines.push(line)
    else blocks.push({ command, lines: [] })
  }
  return blocks
}

export function parseNodeReport(text: string): NodeReport {
  const files: Record<string, string> = {}
  const outputs: Record<string, string> = {}
  const failed: string[] = []
  for (const { command, lines } of blocksOf(text)) {
    const content = lines.join('\n').trimEnd()
    const path = /^cat (\/\S+)/.exec(command)?.[1]
    if (/(^|\n)\nERROR: /.test(content)) failed.push(command)
    else if (sectionTitle.test(command)) continue
    else if (path === undefined) outputs[command] = content
    else if (!content.startsWith(`cat: ${path}: `)) files[path] = content && `${content}\n`
    else if (!content.includes('No such file')) failed.push(command)
  }
  return { files, outputs, failed }
}

/** The output of the command that begins with these words: its options differ between releases. */
export const reportOutput = ({ outputs }: Pick<NodeReport, 'outputs'>, start: string): string | null =>
  Object.entries(outputs).find(([command]) => `${command} `.startsWith(`${start} `))?.[1] ?? null
