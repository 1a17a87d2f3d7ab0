import { guestSourceLabel, replaceTemplateNotes } from '@steward/images'
import { isSettingEnabled, isNetworkKey, withOption } from '@steward/pve-format'
import { pveshAct } from '../acts.ts'
import { allocatedVmid } from '../guest/clone/new-guest.ts'
import { allocateVmidStep } from '../guest/clone/vmid.ts'
import { isWindows } from '../guest/config/slots.ts'
import { requireGuest } from '../shared/guest/read-guest.ts'
import { unprotectStep } from '../shared/guest/unprotect.ts'
import { needsRootToCopy } from '../shared/guest/vm-privileges.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { text, type Output, type OutputLookup, type ActText } from '../text.ts'
import { touched } from '../touched.ts'
import {
  manualPreparationCommands,
  cleaningScript,
  identityFiles,
  detachedInstallScript,
  installResultFile,
  hasNoPackages,
  parseInstallResult,
  type Packages,
} from './cleaning.ts'
import type { FromGuestReadings, FromGuestInput } from './from-guest-readings.ts'

type Making = { input: FromGuestInput; readings: FromGuestReadings; known: OutputLookup; byHand: boolean }

/** The future template: the guest itself, or a clone whose VMID is assigned during the run. */
type Subject = {
  node: string
  name: string
  isCopy: boolean
  vmid: () => number
  /** Its place in the path of a call. */
  to: { node: string; kind: 'qemu'; vmid: number | Output<'vmid'> }
  id: ActText
}

export const packagesOf = ({ vim, git, docker, packages = '' }: FromGuestInput): Packages => ({
  names: [...(vim ? ['vim'] : []), ...(git ? ['git'] : []), ...packages.split(' ').filter(Boolean)],
  docker,
})

export function fromGuestSteps(making: Making): Step[] {
  const { input, readings, known, byHand } = making
  const source = requireGuest(readings)
  const { node, vmid, status } = source
  const isCopy = input.way === 'copy'
  const ref = isCopy ? allocatedVmid : vmid
  const subject: Subject = {
    node,
    isCopy,
    name: (isCopy ? input.name : undefined) ?? source.name,
    vmid: () => (isCopy ? known(allocatedVmid) : vmid),
    to: { node, kind: 'qemu', vmid: ref },
    id: text`${ref}`,
  }
  const packages = packagesOf(input)
  const cables = isCopy && status === 'running' ? networksIn(readings.config) : {}
  const inside = byHand
    ? [insideByHand(subject, making)]
    : [
        agentStep(subject),
        ...(hasNoPackages(packages) ? [] : [installStep(subject, making), installedStep(subject)]),
        cleanStep(subject),
        shutdownStep(subject),
      ]
  const steps = [
    ...(isCopy ? [allocateVmidStep({ vmid: input.newid, known }), cloneStep(subject, source, readings)] : []),
    ...(isCopy && isSettingEnabled(readings.config, 'protection') ? [unprotectCopy(subject)] : []),
    ...(Object.keys(cables).length > 0 ? [cableStep(subject, cables, 'unplug')] : []),
    ...(isCopy || status === 'stopped' ? [startStep(subject)] : []),
    ...inside,
    ...(Object.keys(cables).length > 0 ? [cableStep(subject, cables, 'plug')] : []),
    convertStep(subject),
    notesStep(subject, making),
  ]
  return steps.map((step) => unlessConverted(step, subject))
}

const isTemplate = async (pve: PveReader, { vmid }: Subject) => (await pve.guest.find(vmid()))?.template ?? false

/**
 * Skips a step once the guest is a template, which can be neither started nor read inside. All earlier steps are done
 * by then.
 */
function unlessConverted(step: Step, subject: Subject): Step {
  if (['allocate', 'clone', 'unprotect', 'convert', 'notes'].includes(step.id)) return step
  return step.act === null
    ? { ...step, verify: async (pve, before) => ((await isTemplate(pve, subject)) ? null : step.verify(pve, before)) }
    : {
        ...step,
        isAlreadyDone: async (pve) => (await isTemplate(pve, subject)) || ((await step.isAlreadyDone?.(pve)) ?? false),
      }
}

function cloneStep({ node, name, vmid, to, id }: Subject, source: GuestNow, readings: FromGuestReadings): Step {
  const { config, cloneNotes } = readings
  /** Another user may have taken the VMID, even with the same name. */
  async function isThere(pve: PveReader): Promise<boolean> {
    const copy = await pve.guest.find(vmid())
    if (copy?.name !== name || copy.node !== node) return false
    const notes = (await pve.guest.config(copy)).values['description']?.trim()
    return cloneNotes === null || notes === cloneNotes || notes === templateNotes(name, readings).trim()
  }
  return {
    id: 'clone',
    createsGuest: { vmid: to.vmid, name },
    title: say('convert.clone', { name }),
    act: pveshAct('POST /nodes/{node}/{kind}/{vmid}/clone', {
      path: { node, kind: 'qemu', vmid: source.vmid },
      asRoot: needsRootToCopy(config),
      parameters: { newid: id, name, full: '1', ...(cloneNotes !== null && { description: cloneNotes }) },
      task: { types: ['qmclone'], id: String(source.vmid) },
    }),
    isAlreadyDone: isThere,
    guard: async (pve) => ((await pve.guest.find(vmid())) ? say('template.vmid-taken', { vmid: vmid() }) : null),
    verify: async (pve) => {
      const copy = await pve.guest.find(vmid())
      return copy?.lock === null && (await isThere(pve)) ? null : say('template.not-created')
    },
    undo: {
      says: say('template.create-undo', { name }),
      act: () =>
        pveshAct('DELETE /nodes/{node}/{kind}/{vmid}', {
          path: to,
          node,
          parameters: { purge: '1' },
          task: { types: ['qmdestroy'], id },
        }),
      verify: async (pve) => ((await isThere(pve)) ? say('template.still-there', { name, vmid: vmid() }) : null),
      effects: () => [{ kind: 'deletes-disks', guest: { kind: 'qemu', node, name, vmid: vmid() }, by: 'undo' }],
      harmless: true,
      untilDone: true,
    },
  }
}

/** A clone inherits the protection of its source, and could not be removed again. */
const unprotectCopy = ({ node, vmid, to, name }: Subject): Step =>
  unprotectStep({ kind: 'qemu', node, vmid, plannedVmid: to.vmid }, say('convert.unprotect', { name }))

/** The network cards without their MAC addresses, so that PVE creates new ones. */
const networksIn = (config: FromGuestReadings['config']): Record<string, string> =>
  Object.fromEntries(
    Object.entries(config).flatMap(([key, line]) =>
      isNetworkKey(key) ? [[key, line.replace(/=(?:[0-9A-F]{2}:){5}[0-9A-F]{2}/i, '')]] : [],
    ),
  )

/** A clone that runs next to its original would use the same IP address. */
function cableStep({ node, vmid, to, name }: Subject, cables: Record<string, string>, way: 'plug' | 'unplug'): Step {
  const parameters = Object.fromEntries(
    Object.entries(cables).map(([key, line]) => [key, way === 'plug' ? line : withOption(line, 'link_down', '1')]),
  )
  const isDown = (line = '') => line.includes('link_down=1')
  const isSet = async (pve: PveReader) => {
    const { values } = await pve.guest.config({ kind: 'qemu', node, vmid: vmid() })
    return Object.entries(parameters).every(([key, line]) => isDown(values[key]) === isDown(line))
  }
  return {
    id: way,
    title: say(`convert.${way}`, { name }),
    act: pveshAct('PUT /nodes/{node}/{kind}/{vmid}/config', { path: to, node, parameters }),
    isAlreadyDone: isSet,
    verify: async (pve) => ((await isSet(pve)) ? null : say(`convert.not-${way}`)),
    undo: 'nothing-to-undo',
  }
}

const isOff = async (pve: PveReader, { vmid }: Subject) => (await pve.guest.find(vmid()))?.status === 'stopped'

function startStep(subject: Subject): Step {
  const { node, name, to, id, isCopy } = subject
  return {
    id: 'start',
    title: say('template.test-start', { name }),
    act: pveshAct('POST /nodes/{node}/{kind}/{vmid}/status/start', {
      path: to,
      node,
      task: { types: ['qmstart'], id },
    }),
    isAlreadyDone: async (pve) => !(await isOff(pve, subject)),
    verify: async (pve) => ((await isOff(pve, subject)) ? say('clone.not-running') : null),
    undo: isCopy
      ? {
          says: say('template.test-stop', { name }),
          act: () =>
            pveshAct('POST /nodes/{node}/{kind}/{vmid}/status/stop', {
              path: to,
              node,
              task: { types: ['qmstop'], id },
            }),
          effects: () => [{ kind: 'stops-guest', node, guest: null }],
          verify: async (pve) => ((await isOff(pve, subject)) ? null : say('convert.still-runs', { name })),
          harmless: true,
        }
      : { notPossible: say('power.undo-start') },
  }
}

/** A guest that was just started needs some time. */
const agentStep = ({ node, name, vmid }: Subject): Step => ({
  id: 'agent',
  title: say('convert.wait-agent', { name }),
  act: null,
  async verify(pve) {
    const runs = await pve.guest.agentRuns({ node, vmid: vmid() })
    return runs ? null : say(runs === null ? 'convert.agent-silent' : 'convert.agent-refuses', { name })
  },
  waitSec: 300,
  undo: 'nothing-to-undo',
})

/** The script is sent to the shell's standard input: it needs no quoting, and the plan shows it unchanged. */
const execute = ({ node, to }: Subject, script: string) =>
  pveshAct('POST /nodes/{node}/qemu/{vmid}/agent/exec', {
    path: to,
    node,
    parameters: { command: '/bin/sh', 'input-data': script },
  })

const endOf = async (pve: PveReader, { node, vmid }: Subject) =>
  (await pve.guest.fileInside({ node, vmid: vmid() }, installResultFile))?.text ?? null

const installStep = (subject: Subject, { input }: Making): Step => ({
  id: 'install',
  title: say('convert.install'),
  act: execute(subject, detachedInstallScript(packagesOf(input))),
  capture: (pve) => endOf(pve, subject),
  async verify(pve, before) {
    const end = await endOf(pve, subject)
    return end !== null && end !== before ? null : say('convert.installing')
  },
  waitSec: 1800,
  undo: subject.isCopy ? 'nothing-to-undo' : { notPossible: say('convert.install-undo') },
})

const installedStep = (subject: Subject): Step => ({
  id: 'installed',
  title: say('convert.installed'),
  act: null,
  async verify(pve) {
    const { failed, words } = parseInstallResult((await endOf(pve, subject)) ?? '')
    return failed ? say('convert.install-failed', { words }) : null
  },
  waitSec: 0,
  undo: 'nothing-to-undo',
})

const cleanStep = (subject: Subject): Step => ({
  id: 'clean',
  title: say('convert.clean'),
  act: execute(subject, cleaningScript()),
  // Checks each file, because one that remains would be the same in all clones.
  async verify(pve) {
    const at = { node: subject.node, vmid: subject.vmid() }
    for (const file of identityFiles) {
      const found = await pve.guest.fileInside(at, file)
      if (!found) return say('convert.agent-silent', { name: subject.name })
      if (found.text !== null && found.text.trim() !== '') return say('convert.not-clean', { file })
    }
    return null
  },
  waitSec: 60,
  undo: subject.isCopy ? 'nothing-to-undo' : { notPossible: say('convert.clean-undo-linux') },
})

const shutdownStep = (subject: Subject): Step => ({
  id: 'shutdown',
  title: say('power.title-shutdown', { name: subject.name }),
  act: pveshAct('POST /nodes/{node}/{kind}/{vmid}/status/shutdown', {
    path: subject.to,
    node: subject.node,
    task: { types: ['qmshutdown'], id: subject.id },
  }),
  isAlreadyDone: (pve) => isOff(pve, subject),
  verify: async (pve) => ((await isOff(pve, subject)) ? null : say('convert.still-runs', { name: subject.name })),
  undo: subject.isCopy ? 'nothing-to-undo' : { notPossible: say('power.undo-shutdown') },
})

const insideByHand = (subject: Subject, { input, readings }: Making): Step => {
  const packages = packagesOf(input)
  const ostype = readings.config['ostype'] ?? ''
  const system = isWindows(ostype) ? 'windows' : 'linux'
  const isOnline = !(subject.isCopy && requireGuest(readings).status === 'running')
  const names = readings.agent === null && isOnline ? ['qemu-guest-agent', ...packages.names] : packages.names
  return {
    id: 'inside',
    title: say('convert.step-inside', { name: subject.name }),
    act: {
      kind: 'person',
      touches: [touched.guest(requireGuest(readings))],
      effects: [{ kind: 'stops-guest', node: subject.node, guest: subject.isCopy ? null : requireGuest(readings) }],
      says: say(`convert.inside-${system}`, { name: subject.name }),
      commands: manualPreparationCommands({ ostype, packages: { ...packages, names } }),
    },
    isAlreadyDone: (pve) => isOff(pve, subject),
    verify: async (pve) => ((await isOff(pve, subject)) ? null : say('convert.still-runs', { name: subject.name })),
    undo: subject.isCopy ? 'nothing-to-undo' : { notPossible: say(`convert.clean-undo-${system}`) },
  }
}

const convertStep = (subject: Subject): Step => ({
  id: 'convert',
  title: say('template.convert', { name: subject.name }),
  act: pveshAct('POST /nodes/{node}/{kind}/{vmid}/template', {
    path: subject.to,
    node: subject.node,
    task: { types: ['qmtemplate'], id: subject.id },
  }),
  isAlreadyDone: (pve) => isTemplate(pve, subject),
  verify: async (pve) => ((await isTemplate(pve, subject)) ? null : say('template.not-converted')),
  undo: subject.isCopy ? 'nothing-to-undo' : { notPossible: say('convert.undo') },
})

/** Replaces the source's notes by a description of how the template was made. */
function templateNotes(name: string, readings: FromGuestReadings): string {
  const source = requireGuest(readings)
  return replaceTemplateNotes(readings.config['description'] ?? '', {
    template: name,
    image: null,
    name: source.name,
    build: null,
    source: guestSourceLabel(source.vmid),
    sum: null,
    user: readings.config['ciuser'] ?? null,
    agent: readings.agent === 'runs' || readings.agent === 'refuses' ? true : null,
    created: readings.today,
  })
}

function notesStep({ node, name, vmid, to, isCopy }: Subject, { readings }: Making): Step {
  const description = templateNotes(name, readings)
  const readNotes = async (pve: PveReader) =>
    (await pve.guest.config({ kind: 'qemu', node, vmid: vmid() })).values['description']?.trim() ?? ''
  const isWritten = async (pve: PveReader) => (await readNotes(pve)) === description.trim()
  // The preparation may take hours. A user's edit in that time matters more than the record of the source.
  const isEdited = async (pve: PveReader) =>
    !isCopy && ![readings.config['description']?.trim() ?? '', description.trim()].includes(await readNotes(pve))
  return {
    id: 'notes',
    title: say('convert.notes'),
    act: pveshAct('PUT /nodes/{node}/{kind}/{vmid}/config', { path: to, node, parameters: { description } }),
    isAlreadyDone: async (pve) => (await isWritten(pve)) || isEdited(pve),
    verify: async (pve) => ((await isWritten(pve)) ? null : say('template.changed', { option: 'description' })),
    remark: async (pve) => ((await isEdited(pve)) ? say('convert.notes-edited') : null),
    undo: 'nothing-to-undo',
  }
}
