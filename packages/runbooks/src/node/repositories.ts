import { parseAptUpdateLog } from '@steward/pve-format'
import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { block, defineRunbook, listChecks, noImpact, inform, ok, warn } from '../define-runbook.ts'
import { node as nodeField } from '../form/fields.ts'
import { nodeAclPath } from '../permissions.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'

/** An entry of a node's package sources. `index`: its position in its file, from 0. */
export type RepositoryNow = {
  file: string
  index: number
  enabled: boolean
  components: readonly string[]
  uris: readonly string[]
}

const Input = z.object({ node: nodeField() })
type Input = z.infer<typeof Input>
type Readings = {
  online: boolean
  /** The repositories that need a subscription; null if PVE could not list them. */
  paid: readonly RepositoryNow[] | null
  free: boolean
  subscribed: boolean | null
}

/** Whether a repository requires a subscription. */
export const isPaid = ({ components, uris }: RepositoryNow) =>
  components.includes('pve-enterprise') ||
  (components.includes('enterprise') && uris.some((uri) => uri.includes('enterprise.proxmox.com')))
const isCeph = ({ uris }: RepositoryNow) => uris.some((uri) => uri.includes('/ceph-'))
const isFree = ({ components }: RepositoryNow) => components.includes('pve-no-subscription')

/**
 * Enables updates without a subscription: disables the repositories that answer “401 Unauthorized”, and enables the
 * free one.
 */
export const nodeFreeRepositories = defineRunbook<Input, Readings>({
  id: 'node-free-repositories',
  input: Input,
  form: { title: 'sources.form' },
  async read({ node }, pve) {
    const online = (await pve.cluster.nodes()).some((candidate) => candidate.name === node && candidate.isMember)
    const now = online ? await readRepositories(node, pve) : null
    return {
      online,
      paid: now?.filter((entry) => entry.enabled && isPaid(entry)) ?? null,
      free: now?.some((entry) => entry.enabled && isFree(entry)) ?? false,
      subscribed: now && (await pve.get('/nodes/{node}/subscription', { node })).status.toLowerCase() === 'active',
    }
  },
  title: ({ node }) => say('sources.title', { node }),
  checks({ node }, { online, paid, free, subscribed }) {
    if (!online) return [block('node', say('node-power.away', { node }))]
    if (paid === null) return [block('sources', say('sources.untold', { node }))]
    return listChecks(
      subscribed === true
        ? warn('subscription', say('sources.subscribed', { node }))
        : ok('subscription', say('sources.unsubscribed')),
      paid.some(isCeph) && warn('ceph', say('sources.ceph', { node })),
      paid.length === 0 && free && inform('same', say('sources.same')),
    )
  },
  steps: ({ node }, { paid }) => [
    ...(paid ?? []).map((entry) => disableRepositoryStep(node, entry)),
    enableFree(node),
    refreshPackagesStep(node),
  ],
  impact: () => noImpact,
  permissions: [{ privilege: 'Sys.Modify', on: nodeAclPath }],
})

/** null if PVE could not check the repositories, for which it returns empty lists. */
export async function readRepositories(node: string, pve: Pick<PveReader, 'get'>): Promise<RepositoryNow[] | null> {
  const { files, 'standard-repos': standard } = await pve.get('/nodes/{node}/apt/repositories', { node })
  if (standard.length === 0) return null
  return files.flatMap(({ path: file, repositories }) =>
    repositories.map(({ Enabled, Components: components = [], URIs: uris = [] }, index) => ({
      file,
      index,
      enabled: Enabled === 1,
      components,
      uris,
    })),
  )
}

export function disableRepositoryStep(node: string, entry: RepositoryNow): Step {
  const { file, index, components } = entry
  const isOn = async (pve: PveReader) =>
    (await readRepositories(node, pve))?.some(
      (candidate) =>
        candidate.enabled &&
        candidate.file === file &&
        candidate.components.join() === components.join() &&
        isPaid(candidate),
    ) ?? true
  const act = (enabled: '0' | '1', at: number) =>
    pveshAct('POST /nodes/{node}/apt/repositories', {
      path: { node },
      parameters: { path: file, index: String(at), enabled },
    })
  /** PVE identifies an entry by its position, which changes if the file is edited meanwhile. */
  let place: number | null = index
  const findOff = async (pve: PveReader) => {
    const entries = (await readRepositories(node, pve)) ?? []
    place =
      entries.find(
        (candidate) =>
          !candidate.enabled &&
          candidate.file === file &&
          candidate.components.join() === components.join() &&
          candidate.uris.join() === entry.uris.join(),
      )?.index ?? null
  }
  return {
    id: `off-${components.join('-')}-${index}`,
    title: say('sources.disable', { name: components.join(' ') }),
    act: act('0', index),
    isAlreadyDone: async (pve) => !(await isOn(pve)),
    verify: async (pve) => ((await isOn(pve)) ? say('sources.still-on', { name: components.join(' ') }) : null),
    undo: {
      says: say('sources.enable', { name: components.join(' ') }),
      act: () => (place === null ? null : act('1', place)),
      async verify(pve) {
        if (await isOn(pve)) return null
        await findOff(pve)
        return say('sources.not-on', { name: components.join(' ') })
      },
    },
  }
}

function enableFree(node: string): Step {
  const isOn = async (pve: PveReader) =>
    (await readRepositories(node, pve))?.some((entry) => entry.enabled && isFree(entry)) ?? false
  return {
    id: 'free',
    title: say('sources.enable', { name: 'pve-no-subscription' }),
    act: pveshAct('PUT /nodes/{node}/apt/repositories', { path: { node }, parameters: { handle: 'no-subscription' } }),
    isAlreadyDone: isOn,
    verify: async (pve) => ((await isOn(pve)) ? null : say('sources.not-on', { name: 'pve-no-subscription' })),
    undo: 'nothing-to-undo',
  }
}

/** Refreshes a node's package lists, which verifies that it can fetch from its repositories. */
export const refreshPackagesStep = (node: string): Step => ({
  id: 'refresh',
  title: say('sources.refresh'),
  act: pveshAct('POST /nodes/{node}/apt/update', { path: { node }, task: { types: ['aptupdate'], id: '' } }),
  provenByTask: true,
  verify: async () => null,
  failedInLog(log) {
    const { missed, some } = parseAptUpdateLog(log)
    return some ? null : missed
  },
  explainFailure: ({ words }) => (/^https?:/.test(words) ? say('sources.unreachable') : null),
  // A single dead repository must not prevent all updates.
  async remark(pve, upid) {
    const missed = upid === null ? null : parseAptUpdateLog(await pve.task.log(upid)).missed
    return missed === null ? null : say('sources.partly', { repository: missed })
  },
  undo: 'nothing-to-undo',
})
