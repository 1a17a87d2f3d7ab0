import { callTargetOf, type Act, type PveAct } from '../../acts.ts'
import type { TouchedObject } from '../../pve-reader.ts'
import { resolveTextRefs, type ActText } from '../../text.ts'
import type { Effect, EffectGuest } from '../../effect.ts'
import type { Entry, PolledReading, Write } from './entry.ts'
import { callEffects } from './pve-calls.ts'
import { commandEffects } from './shell-commands.ts'

const patterns = Object.entries(callEffects).map(([call, entry]) => {
  const source = call.replace(/\{kind\}|\b(?:qemu|lxc)\b/, '(?<kind>qemu|lxc)').replaceAll(/\{(\w+)\}/g, '(?<$1>[^/]*)')
  return { pattern: new RegExp(`^${source}$`), entry }
})

function knownText(given: ActText | number | boolean): string {
  if (typeof given === 'boolean' || typeof given === 'number') return String(Number(given))
  const resolved = resolveTextRefs(given, () => '')
  return typeof resolved === 'string' ? resolved : ''
}

type Match = { entry: Entry; values: Write['values'] }

function matchCall({ method, path, parameters }: PveAct): Match | null {
  const call = `${method} ${knownText(path)}`
  const found = patterns.find(({ pattern }) => pattern.test(call))
  if (!found) return null
  const inPath = Object.entries(found.pattern.exec(call)?.groups ?? {})
  const values = Object.fromEntries([
    ...Object.entries(parameters).map(([name, value]) => [name, knownText(value)]),
    ...inPath.map(([name, value]) => [name, decodeURIComponent(value)]),
  ])
  return { entry: found.entry, values }
}

function match(act: Act | null): Match | null {
  if (act?.kind === 'pve') return matchCall(act)
  if (act?.kind !== 'shell') return null
  const given = Object.entries(act.command).map(([name, value]) => [
    name,
    typeof value === 'object' ? '' : String(value),
  ])
  return { entry: commandEffects[act.command.name], values: { node: act.node, ...Object.fromEntries(given) } }
}

/** A call names only the VMID and the place. The rest is assumed until the guest has been read. */
function namedGuest({
  sid = '',
  vmid = sid.replace(/^\w+:/, ''),
  kind,
  node = '',
}: Write['values']): EffectGuest | null {
  if (!/^\d+$/.test(vmid)) return null
  const ha = { managed: false, state: null }
  return { vmid: Number(vmid), kind: kind === 'lxc' ? kind : 'qemu', node, name: vmid, status: 'running', ha }
}

export type Consequences = { effects: Effect[]; touches: TouchedObject[]; guest: EffectGuest | null }

/** Looks an act up in the tables. `read` is the guest that it names, if that has been read; null if it does not exist. */
export function consequencesOf(act: Act | null, read?: EffectGuest | null): Consequences {
  if (act?.kind === 'person')
    return { effects: 'effects' in act ? [...act.effects] : [], touches: [...act.touches], guest: null }
  const found = match(act)
  if (!found) return { effects: [], touches: [], guest: null }
  const { entry, values } = found
  const write = { node: values['node'] ?? '', guest: read === undefined ? namedGuest(values) : read, values }
  return {
    effects: 'effects' in entry ? entry.effects.flatMap((effects) => effects(write)) : [],
    touches: entry.touches.flatMap((touches) => touches(write)),
    guest: write.guest,
  }
}

/** The readings that an act makes out of date, and its values, which name their node, guest or storage. */
export function outdatedBy(act: Act): { readings: PolledReading[]; values: Write['values'] } {
  const found = match(act)
  if (!found) return { readings: [], values: {} }
  const freesSpace = consequencesOf(act).effects.some(({ kind }) => kind === 'deletes-disks')
  const pools: PolledReading[] = freesSpace ? ['nodeThinPools', 'nodeZfs'] : []
  return { readings: [...found.entry.outdated, ...pools], values: found.values }
}

/** The guest of the run's own cluster that an act is about, with its place if the act names that. */
export function guestNamedBy(act: Act): { vmid: number; node?: string; kind?: 'qemu' | 'lxc' } | null {
  const target = callTargetOf(act)
  const values = target && !('node' in target) ? {} : (match(act)?.values ?? {})
  const guest = namedGuest(values)
  return (
    guest &&
    (values['kind'] && guest.node ? { vmid: guest.vmid, node: guest.node, kind: guest.kind } : { vmid: guest.vmid })
  )
}
