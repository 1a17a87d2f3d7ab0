import { decodeSshKeys, isDiskKey } from '@steward/pve-format'
import type { PlannedStep, PlannedText } from '@steward/contracts'
import { isPveAct, placeholderVariable, formatPlannedText } from './common.ts'

/** An image that PVE downloads to a storage. */
export type DeclaredImage = {
  node: string
  storage: string
  file: string
  url: string
  sum: { algorithm: string; value: string } | null
}
/** A VM that a plan creates, in its final state. */
export type DeclaredVm = {
  name: string
  node: string
  /** The VMID; null for the next free one. */
  vmid: string | null
  source: { vmid: string; node: string; full: boolean; storage: string | null; pool: string | null } | null
  /** The VM's options, in PVE's format. */
  options: Readonly<Record<string, PlannedText>>
  grown: { disk: string; size: string } | null
  template: boolean
  started: boolean
}
/** The final state after a plan, for declarative tools. */
export type DeclaredState = {
  contents: readonly { storage: string; content: string }[]
  images: readonly DeclaredImage[]
  vms: readonly DeclaredVm[]
}

type Draft = { contents: DeclaredState['contents'][number][]; images: DeclaredImage[]; vms: Map<string, DeclaredVm> }
type Sent = { found: readonly string[]; parameters: Readonly<Record<string, PlannedText>> }

const plain = (text: PlannedText | undefined): string => formatPlannedText(text ?? '', placeholderVariable)

/** Each call that creates an object, or changes one that the plan has created. */
const effects: readonly [RegExp, (draft: Draft, sent: Sent) => boolean][] = [
  [
    /^PUT \/storage\/([^/]+)$/,
    ({ contents }, { found: [storage = ''], parameters }) =>
      contents.push({ storage, content: plain(parameters['content']) }) > 0,
  ],
  [
    /^POST \/nodes\/([^/]+)\/storage\/([^/]+)\/download-url$/,
    ({ images }, { found: [node = '', storage = ''], parameters }) => {
      if (plain(parameters['content']) !== 'import') return false
      const [value, algorithm] = [plain(parameters['checksum']), plain(parameters['checksum-algorithm'])]
      return (
        images.push({
          node,
          storage,
          file: plain(parameters['filename']),
          url: plain(parameters['url']),
          sum: value === '' ? null : { algorithm, value },
        }) > 0
      )
    },
  ],
  [
    /^POST \/nodes\/([^/]+)\/qemu$/,
    ({ vms }, { found: [node = ''], parameters: { vmid, name, ...options } }) => {
      // A restore uses the same call, but may replace a guest.
      if ('archive' in options) return false
      const isOpen = typeof vmid !== 'string'
      vms.set(plain(vmid), { ...bare, name: plain(name), node, vmid: isOpen ? null : vmid, options })
      return true
    },
  ],
  [
    /^POST \/nodes\/([^/]+)\/qemu\/([^/]+)\/clone$/,
    ({ vms }, { found: [node = '', from = ''], parameters }) => {
      const vmid = plain(parameters['newid'])
      const { storage, pool, target } = parameters
      vms.set(vmid, {
        ...bare,
        name: plain(parameters['name']),
        node: target === undefined ? node : plain(target),
        vmid,
        source: {
          vmid: from,
          node,
          full: plain(parameters['full']) === '1',
          storage: storage === undefined ? null : plain(storage),
          pool: pool === undefined ? null : plain(pool),
        },
      })
      return true
    },
  ],
  [
    /^(?:POST|PUT) \/nodes\/[^/]+\/qemu\/([^/]+)\/config$/,
    (draft, { found: [vmid = ''], parameters }) =>
      !('delete' in parameters) &&
      // The exports cannot express the options of a clone's disks.
      !(draft.vms.get(vmid)?.source && Object.keys(parameters).some(isDiskKey)) &&
      change(draft, vmid, (vm) => ({ options: { ...vm.options, ...parameters } })),
  ],
  [
    /^PUT \/nodes\/[^/]+\/qemu\/([^/]+)\/resize$/,
    (draft, { found: [vmid = ''], parameters }) =>
      !draft.vms.get(vmid)?.grown &&
      change(draft, vmid, () => ({ grown: { disk: plain(parameters['disk']), size: plain(parameters['size']) } })),
  ],
  [
    /^POST \/nodes\/[^/]+\/qemu\/([^/]+)\/template$/,
    (draft, { found: [vmid = ''] }) => change(draft, vmid, () => ({ template: true })),
  ],
  [
    /^POST \/nodes\/[^/]+\/qemu\/([^/]+)\/status\/start$/,
    (draft, { found: [vmid = ''] }) => change(draft, vmid, () => ({ started: true })),
  ],
]
const bare = { source: null, options: {}, grown: null, template: false, started: false }

function change({ vms }: Draft, vmid: string, to: (vm: DeclaredVm) => Partial<DeclaredVm>): boolean {
  const vm = vms.get(vmid)
  if (vm) vms.set(vmid, { ...vm, ...to(vm) })
  return vm !== undefined
}

/**
 * The state that a plan creates; null for a plan that does more than create VMs, because exporting only some of it
 * would be a different plan.
 */
export function declaredStateOf(steps: readonly PlannedStep[]): DeclaredState | null {
  const draft: Draft = { contents: [], images: [], vms: new Map() }
  for (const { act } of steps) {
    if (act.kind === 'look') continue
    if (!isPveAct(act) || (act.at !== null && !('node' in act.at))) return null
    const call = `${act.method} ${formatPlannedText(act.path, placeholderVariable)}`
    const understood = effects.some(([pattern, take]) => {
      const found = pattern.exec(call)?.slice(1).map(decodeURIComponent)
      return found !== undefined && take(draft, { found, parameters: act.parameters })
    })
    if (!understood) return null
  }
  const vms = [...draft.vms.values()]
  return vms.length === 0 ? null : { ...draft, vms }
}

/** The VMs that a plan clones, without duplicates. */
export const vmsClonedBy = (steps: readonly PlannedStep[]): { node: string; vmid: string }[] => {
  const sources = declaredStateOf(steps)?.vms.flatMap(({ source }) => source ?? []) ?? []
  return [...new Map(sources.map((source) => [source.vmid, source])).values()]
}

export const plainExportText = plain

/** The variable of a secret, if the value consists of nothing else. */
export function secretVariableIn(text: PlannedText): string | null {
  const [only, ...more] = typeof text === 'string' ? [] : text
  return typeof only === 'object' && more.length === 0 ? placeholderVariable(only) : null
}

/** A name that is valid in every language: letters, digits and underscores, not starting with a digit. */
export const identifierOf = (name: string): string => name.replaceAll(/\W+/g, '_').replace(/^(?=\d)/, '_')

/** PVE stores keys percent-encoded; the tools need them decoded. */
export const keysIn = (encoded: string): string[] => decodeSshKeys(encoded).split('\n')
