import { datacenterLinesOf, maskedValue, storableSettingsOf, type StoredSettings } from '@steward/pve-format'
import { pveshAct } from '../../acts.ts'
import { disableRepositoryStep, isPaid, readRepositories, type RepositoryNow } from '../../node/repositories.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { Step } from '../../step.ts'
import { settingsStep } from '../../system/settings-step.ts'
import { nullIfRefused, type Context, type Part } from '../context.ts'
import { withoutMarker } from '../network/marker.ts'
import { additions, listStep, readMissing, type ListChange } from './lists.ts'

type Reader = Pick<PveReader, 'get'>

/** PVE lists tags as arrays, and takes them as `a;b`. */
const withTagLists = (options: object): Record<string, unknown> =>
  JSON.parse(
    JSON.stringify(options, (_, value: unknown) =>
      Array.isArray(value) ? value.map(String).toSorted().join(';') : value,
    ),
  )

/** Notes that contain a private key are left out of stored settings, but must not look empty. */
const withHiddenNotes = (reply: { description?: unknown }, settings: StoredSettings): StoredSettings =>
  typeof reply.description === 'string' && reply.description.trim()
    ? { description: maskedValue, ...settings }
    : settings

const groups = {
  zone: {
    read: async (pve: Reader, node: string) => ({ timezone: (await pve.get('/nodes/{node}/time', { node })).timezone }),
    write: (parameters: StoredSettings, node: string) =>
      pveshAct('PUT /nodes/{node}/time', { path: { node }, parameters }),
  },
  // Certificates need their ACME account first.
  node: {
    read: async (pve: Reader, node: string) => {
      const config = await pve.get('/nodes/{node}/config', { node })
      return withoutMarker(withHiddenNotes(config, storableSettingsOf(config, /^digest$|^acme/)))
    },
    write: (parameters: StoredSettings, node: string) =>
      pveshAct('PUT /nodes/{node}/config', { path: { node }, parameters }),
  },
  datacenter: {
    read: async (pve: Reader) => {
      const options = withTagLists(await pve.get('/cluster/options'))
      return withHiddenNotes(options, datacenterLinesOf(options))
    },
    write: (parameters: StoredSettings) => pveshAct('PUT /cluster/options', { parameters }),
  },
}

type Edit = { group: keyof typeof groups; from: StoredSettings; to: StoredSettings }
export type SystemPlan = { disabled: RepositoryNow[]; enabled: string[]; edits: Edit[]; mappings: ListChange[] }

/** By handle, because the former files may name another release of Debian. */
const readStandardRepositories = async (pve: Reader, node: string) =>
  (await pve.get('/nodes/{node}/apt/repositories', { node }).catch(nullIfRefused))?.['standard-repos'] ?? []

async function readRepositoryPlan({
  node,
  former,
  installation,
}: Context): Promise<Pick<SystemPlan, 'disabled' | 'enabled'>> {
  const saved = await readRepositories(node, former).catch(nullIfRefused)
  if (!saved) return { disabled: [], enabled: [] }
  const wasEnabled = ({ components }: RepositoryNow) =>
    saved.some((entry) => entry.enabled && entry.components.join() === components.join())
  const wanted = (await readStandardRepositories(former, node)).flatMap(({ handle, status }) => (status ? handle : []))
  return {
    disabled: ((await readRepositories(node, installation)) ?? []).filter(
      (entry) => entry.enabled && isPaid(entry) && !wasEnabled(entry),
    ),
    enabled: (await readStandardRepositories(installation, node)).flatMap(({ handle, status }) =>
      !status && wanted.includes(handle) ? handle : [],
    ),
  }
}

/** Notes that were written on the new installation are in no saved copy, so they must not be replaced. */
function withNotesOf({ description: present }: StoredSettings, saved: StoredSettings): StoredSettings {
  const { description: former } = saved
  if (!present || !former) return saved
  const isHidden = [present, former].includes(maskedValue)
  const isRestored = `\n${present}\n`.includes(`\n${former}\n`)
  return { ...saved, description: isHidden || isRestored ? present : `${former}\n\n${present}` }
}

export async function readSystemPlan(context: Context): Promise<Part<SystemPlan>> {
  const { node, former, installation, isMember } = context
  const edits: Edit[] = []
  for (const group of isMember ? (['zone'] as const) : (['zone', 'node', 'datacenter'] as const)) {
    const { read } = groups[group]
    const from: StoredSettings = await read(installation, node)
    const saved = (await read(former, node).catch(nullIfRefused)) ?? {}
    const changed = Object.entries(withNotesOf(from, saved))
      .filter(([key, value]) => value !== from[key] && value !== maskedValue)
      .toSorted(([a], [b]) => a.localeCompare(b))
    if (changed.length > 0) edits.push({ group, from, to: Object.fromEntries(changed) })
  }
  const mappings: ListChange[] = []
  for (const list of isMember ? [] : (['pci', 'usb', 'dir'] as const))
    mappings.push(...additions(list, await readMissing(context, list)))
  return { plan: { ...(await readRepositoryPlan(context)), edits, mappings } }
}

function enableStep(node: string, handle: string): Step {
  const isOn = async (pve: Reader) =>
    (await readStandardRepositories(pve, node)).some((entry) => entry.handle === handle && entry.status)
  return {
    id: `on-${handle}`,
    title: say('sources.enable', { name: handle }),
    act: pveshAct('PUT /nodes/{node}/apt/repositories', { path: { node }, parameters: { handle } }),
    isAlreadyDone: isOn,
    verify: async (pve) => ((await isOn(pve)) ? null : say('sources.not-on', { name: handle })),
    undo: 'nothing-to-undo',
  }
}

/** Another release may refuse a setting, which is no reason to stop. */
const asOptional = (step: Step): Step => ({ ...step, continuesAfterFailure: true })

export const systemSteps = (node: string, { disabled, enabled, edits }: SystemPlan): Step[] =>
  [
    ...disabled.map((entry, index) => ({ ...disableRepositoryStep(node, entry), id: `off-${index + 1}` })),
    ...enabled.map((handle) => enableStep(node, handle)),
    ...edits.map(({ group, from, to }) => ({
      ...settingsStep({
        title: say(`rebuild.step-${group}`),
        keys: Object.keys(to),
        from,
        to,
        read: (pve) => groups[group].read(pve, node),
        write: (settings) => groups[group].write(settings, node),
      }),
      id: group,
    })),
  ].map(asOptional)

/** PVE refuses a mapping whose directory is not mounted. */
export const mappingSteps = ({ mappings }: SystemPlan): Step[] =>
  mappings.map((change) => asOptional(listStep(change, 'rebuild.step-mapping')))
