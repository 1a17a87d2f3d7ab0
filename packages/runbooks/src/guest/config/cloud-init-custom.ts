import type { RunCheck } from '@steward/contracts'
import {
  isAgentEnabled,
  installsAgentAtBoot,
  parseAgent,
  parseDisks,
  parseProperty,
  printProperty,
} from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact, inform, warn } from '../../define-runbook.ts'
import { guest as guestField, toggle } from '../../form/fields.ts'
import { quorateCheck } from '../../shared/quorum.ts'
import {
  changesNothing,
  configChangeStep,
  currentLinesOf,
  permissionsForChange,
  type ChangeReadings,
} from './config-change.ts'
import { guestExistsCheck, unlockedChecks } from '../../shared/guest/checks.ts'
import { guestTitleParams, readGuest, requireGuest, type GuestReadings } from '../../shared/guest/read-guest.ts'
import { guestAclPath } from '../../permissions.ts'
import { say } from '../../say.ts'
import { allowContentSteps } from '../../storage/content.ts'
import { hasOnlyAgentFile } from './detach-agent-file.ts'
import { customSettingsShape } from '../../cloud-init/fields.ts'
import {
  bestSnippetStorage,
  readSnippet,
  snippetChecks,
  snippetPermissions,
  snippetVolumes,
  withSnippet,
  writeSnippetSteps,
  type SnippetReadings,
} from '../../cloud-init/snippet.ts'

const Input = z.object({
  vmid: guestField({ fits: ({ kind }) => kind === 'qemu', needsConfig: true }),
  agent: toggle({
    label: 'template.agent',
    suggest: ({ config }) => config && (installsAgentAtBoot(config) || !isAgentEnabled(config['agent'])),
  }).default(false),
  ...customSettingsShape({ nodeOf: ({ guest }) => guest?.node ?? '', shown: () => true, usesApt: () => true }),
})
type Readings = GuestReadings & ChangeReadings & { hasDrive: boolean; snippet: SnippetReadings | null }

/** Gives a VM or template its own cloud-init file. Without any setting, it detaches the one that Steward has written. */
export const guestCloudInitCustom = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'guest-cloudinit-custom',
  input: Input,
  form: { title: 'snippet.title' },
  locks: (_, { snippet }) => (snippet ? [{ kind: 'storage', id: snippet.storage, shared: true }] : []),
  async read(input, pve) {
    const readings = { ...(await readGuest(input.vmid, pve)), impossible: [] }
    const { guest } = readings
    if (!guest) return { ...readings, digest: '', before: {}, wanted: {}, hasDrive: false, snippet: null }
    const config = await pve.guest.config(guest)
    const { agent, cicustom = '' } = config.values
    const drive = parseDisks(config.values).find(({ role }) => role === 'cloudinit')
    const usable = (await pve.storage.on(guest.node)).filter(({ active }) => active)
    const storage = input.snippetStorage ?? bestSnippetStorage(usable, drive?.storage ?? null) ?? 'local'
    const snippet = await readSnippet(input, { node: guest.node, storage }, pve)
    const foreign = cicustom.split(',').filter((part) => !part.includes(':snippets/steward-'))
    const wanted = {
      cicustom: withSnippet(foreign.join(','), snippet) || null,
      ...(input.agent &&
        !isAgentEnabled(agent) && { agent: printProperty({ first: '1', options: parseAgent(agent ?? '').options }) }),
    }
    const before = currentLinesOf(config, Object.keys(wanted))
    return { ...readings, digest: config.digest, before, wanted, hasDrive: drive !== undefined, snippet }
  },
  title: ({ vmid }, { guest }) => say('snippet.title', guestTitleParams(vmid, guest)),
  checks: (_, readings) => listChecks(guestExistsCheck(readings), readings.guest && checksFor(readings)),
  steps(_, readings) {
    const { snippet } = readings
    return [
      ...(snippet?.content ? allowContentSteps(snippet.storage, snippet.content, ['snippets']) : []),
      ...writeSnippetSteps(snippet),
      configChangeStep(requireGuest(readings), readings),
    ]
  },
  impact: () => noImpact,
  permissions: [
    { privilege: 'VM.Config.Cloudinit', or: 'VM.Config.Network', on: guestAclPath },
    (_, readings) => [
      ...(readings.guest ? permissionsForChange(readings.guest, readings) : []),
      ...snippetPermissions(readings.snippet),
    ],
  ],
  next: ({ vmid }, { guest }) =>
    guest?.template
      ? [{ runbook: 'guest-clones', input: { vmid }, title: say('clone.form', { name: guest.name }), ask: true }]
      : [],
})

function checksFor(readings: Readings): RunCheck[] {
  const { guest, before, wanted, hasDrive, snippet } = readings
  if (!hasDrive) return [block('drive', say('cloudinit.no-drive'))]
  const after = wanted['cicustom'] ?? ''
  const isKept = (volid: string) =>
    after.includes(volid) || (hasOnlyAgentFile({ cicustom: volid }) && installsAgentAtBoot({ cicustom: after }))
  const dropped = snippetVolumes(before['cicustom'] ?? '').filter((volid) => !isKept(volid))
  const userFile = snippet?.file?.part === 'vendor' ? parseProperty(after).options['user'] : undefined
  return listChecks(
    quorateCheck(readings),
    unlockedChecks(readings),
    snippetChecks(snippet),
    changesNothing(readings) && !snippet?.problem && inform('same', say('config.same')),
    dropped.length > 0 && warn('dropped', say('snippet.dropped', { files: dropped.join(', ') })),
    userFile !== undefined && warn('user-file', say('snippet.user-wins', { file: userFile })),
    guest?.template ? inform('when', say('snippet.new-clones')) : whenApplied(readings),
  )
}

/** PVE derives the instance ID from user data and network data, but not from vendor data. */
function whenApplied({ before, wanted }: Readings): RunCheck {
  const [was, is] = [before, wanted].map(({ cicustom }) => parseProperty(cicustom ?? '').options['user'])
  return warn('when', say(was === is ? 'snippet.first-boot' : 'cloudinit.new-instance'))
}
