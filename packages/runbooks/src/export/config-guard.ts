import type { PlannedStep } from '@steward/contracts'
import type { ConfigValues } from '@steward/pve-format'
import { identifyingLines } from '../shared/guest/identity.ts'
import { shellWord } from '../shell-words.ts'
import { isPveAct, formatPlannedText, type ExportInput, type ExpectedConfig, type ExportedStep } from './common.ts'
/**
 * The lines that an export compares before it writes. Steward itself sends PVE's digest, so that it does not overwrite
 * newer changes, but an export runs later and more than once, when the digest may differ for any reason. A value such
 * as `cores=2` may be written again; a lock, or a line that names a volume or a device, may belong to something else by
 * then.
 */
const compared = /^((scsi|virtio|sata|ide|mp|unused|efidisk|tpmstate|net|usb|hostpci)\d+|rootfs|lock|vmstate)$/

/** The guests whose present configuration an export needs. */
export const guestsWrittenBy = (
  steps: readonly PlannedStep[],
): { kind: 'qemu' | 'lxc'; node: string; vmid: string }[] => {
  const guests = steps.flatMap((step) => {
    const [guest, node, kind, vmid] = targetOf(step) ?? lostBy(step) ?? []
    return guest && node && vmid
      ? [{ guest, node, kind: kind === 'lxc' ? ('lxc' as const) : ('qemu' as const), vmid }]
      : []
  })
  return [...new Map(guests.map(({ guest, ...guard }) => [guest, guard])).values()]
}

export const withoutDigest = (step: PlannedStep, configs: ExportInput['configs']): ExportedStep => {
  const { act } = step
  const lost = lostBy(step)
  if (lost)
    return { ...step, before: sameGuest(lost, { configs, isRemoved: isPveAct(act) && act.method === 'DELETE' }) }
  const target = targetOf(step)
  if (!isPveAct(act) || !target) return { ...step, before: null }
  const { digest: _, ...parameters } = act.parameters
  const [guest, , , vmid = ''] = target
  const config = configs[vmid]
  return { ...step, act: { ...act, parameters }, before: config ? beforeOf(parameters, { guest, config }) : null }
}

/** Only a call with a digest depends on the former configuration. */
function targetOf({ act }: PlannedStep) {
  if (!isPveAct(act) || act.parameters['digest'] === undefined) return null
  return /^\/nodes\/([^/]+)\/(qemu|lxc)\/(\d+)(?=\/)/.exec(formatPlannedText(act.path, () => '?'))
}

/**
 * A guest that is removed, or replaced by its backup, is compared completely: another guest may have its VMID by then.
 */
function lostBy({ act }: PlannedStep): readonly [guest: string, node: string, kind: string, vmid: string] | null {
  if (!isPveAct(act)) return null
  const path = formatPlannedText(act.path, () => '?')
  const [, node, kind, own] = /^\/nodes\/([^/]+)\/(qemu|lxc)(?:\/(\d+))?$/.exec(path) ?? []
  const { vmid: given, force } = act.parameters
  const vmid =
    act.method === 'DELETE'
      ? own
      : act.method === 'POST' && force === '1'
        ? formatPlannedText(given ?? '', () => '?')
        : undefined
  return node && kind && vmid ? [`/nodes/${node}/${kind}/${vmid}`, node, kind, vmid] : null
}

type Lost = { configs: ExportInput['configs']; isRemoved: boolean }
function sameGuest([guest, , , vmid]: readonly string[], { configs, isRemoved }: Lost): ExpectedConfig | null {
  const config = configs[vmid ?? '']
  if (!guest || !config) return null
  // A disk that was added since is not in the known lines, and would be removed with the guest.
  const { digest } = config
  return { guest, lines: { ...identifyingLines(config), ...(isRemoved && digest !== undefined && { digest }) } }
}

function beforeOf(
  parameters: Readonly<Record<string, unknown>>,
  { guest, config }: { guest: string; config: ConfigValues },
): ExpectedConfig | null {
  // A resized disk keeps its line, and its new size is the same in every run.
  const isResized = 'size' in parameters
  const named = ['delete', 'disk', 'volume'].flatMap((name) => {
    const value = parameters[name]
    return typeof value === 'string' && !isResized ? value.split(',') : []
  })
  const keys = [...new Set([...Object.keys(parameters), ...named])].filter((key) => compared.test(key))
  return keys.length === 0 ? null : { guest, lines: Object.fromEntries(keys.map((key) => [key, config[key] ?? null])) }
}

/** The message of an exported script if the configuration differs. */
export const configChangedMessage = 'is not as it was when this was exported. It may be done already. Nothing is sent.'

/**
 * A shell function that compares configuration lines. The script must define `read_config PATH`, which prints the
 * configuration as JSON without spaces.
 */
export const shellConfigGuard = `# Whether a line of a guest's configuration is still as it was, or still missing.
as_before() {
  config=$(read_config "$1/config") || exit 1
  case $config in
    *"\\"$2\\":\\"\${3-}\\""*) return 0 ;;
    *"\\"$2\\":"*) ;;
    *) [ $# = 3 ] || return 0 ;;
  esac
  echo "$2 ${configChangedMessage}" >&2
  return 1
}`

/** Wraps a shell call so that it only runs if the configuration that it changes is still as it was exported. */
export function withConfigGuard({ before }: ExportedStep, call: string): string[] {
  if (!before) return [call]
  const requested = Object.entries(before.lines).map(([key, line]) => {
    const words = [before.guest, key, ...(line === null ? [] : [JSON.stringify(line).slice(1, -1)])]
    return ['as_before', ...words.map(shellWord)].join(' ')
  })
  return [`if ${requested.join(' && ')}; then`, `  ${call}`, 'fi']
}
