import type { TranslatableMessage } from '@steward/contracts'
import { getOwnProperty, lacksKey } from '@steward/pve-format'
import { onNodes } from '../../channel/manual-step.ts'
import { provenByReceipt } from '../../channel/receipt.ts'
import type { PveReader } from '../../pve-reader.ts'
import { entryStep } from '../../resource/entry-step.ts'
import { say } from '../../say.ts'
import { listNames } from '../../shared/list-names.ts'
import { printBytesCommand, receiptCommand, shellLineOfBytes } from '../../shell-words.ts'
import type { Step } from '../../step.ts'
import { accessCheckStep } from '../../storage/config/node-checks.ts'
import { findStorageConfig, storageResource } from '../../storage/config/resource.ts'
import { text } from '../../text.ts'
import type { RebuildInput } from '../input.ts'
import { unless } from '../shell.ts'
import { touched } from '../../touched.ts'
import type { MountPlan } from './mounts.ts'
import type { StoragePlan } from './read.ts'
import { isShare, nameOfSource, presenceOf, type MountSource, type Source } from './sources.ts'
import { pveshAct } from '../../acts.ts'

/** The line is made anew, with `nofail`: the former file names a disk that is gone, and would stop the boot. */
function mountCommands(source: MountSource): string[] {
  const { path, device, type } = source
  const options = [...new Set([...source.options, 'nofail'])].join()
  const fields = [device ?? '', path, type, options].map((field) => field.replaceAll(' ', String.raw`\040`))
  const mount = shellLineOfBytes(['mount', '-t', type, '-o', options, device ?? '', path])
  return [
    shellLineOfBytes(['mkdir', '-p', path]),
    // The server of a share may be a guest that has yet to come back.
    unless(['mountpoint', '-q', path], isShare(source) ? `${mount} || true` : mount),
    unless(['findmnt', '--fstab', path], `${printBytesCommand(`\n${fields.join(' ')} 0 0\n`)} >> /etc/fstab`),
  ]
}

/** ZFS refuses a pool that another installation has used last. On shared disks, that may be the only warning. */
function importCommand(name: string, { hasLostLog, isOptional, isShared }: MountPlan): string {
  const command = shellLineOfBytes([
    'zpool',
    'import',
    ...(isShared ? [] : ['-f']),
    ...(hasLostLog ? ['-m'] : []),
    name,
  ])
  return unless(['zpool', 'list', name], isOptional ? `${command} || true` : command)
}

export async function whyNotMounted(
  pve: PveReader,
  node: string,
  sources: readonly Source[],
): Promise<TranslatableMessage | null> {
  if (sources.length === 0) return null
  const report = await pve.node.report(node)
  const absent = sources.filter((source) => presenceOf(source, report) !== 'ready')
  return absent.length === 0 ? null : say('rebuild.not-mounted', { names: listNames(absent.map(nameOfSource)) })
}

const optionalPoolsStep = (node: string, pools: readonly Source[]): Step => ({
  id: 'pools',
  title: say('rebuild.step-pools', { names: listNames(pools.map(nameOfSource)) }),
  act: null,
  verify: (pve) => whyNotMounted(pve, node, pools),
  optional: true,
  waitSec: 0,
  undo: 'nothing-to-undo',
})

function mountSteps(node: string, sources: readonly MountPlan[]): Step[] {
  if (sources.length === 0) return []
  const pools = sources.flatMap((source) => (source.kind === 'pool' ? importCommand(source.name, source) : []))
  const mounts = sources.flatMap((source) => (source.kind === 'mount' ? mountCommands(source) : []))
  const optional = sources.filter(({ isOptional }) => isOptional)
  const risk = say(sources.some(({ hasLostLog }) => hasLostLog) ? 'rebuild.import-risk-log' : 'rebuild.import-risk')
  return [
    {
      id: 'mount',
      title: say('rebuild.step-mount', { names: listNames(sources.map(nameOfSource)) }),
      act: {
        kind: 'person',
        touches: [touched.node(node, 'storage')],
        noEffects: 'the data on the disks stays',
        says: say('rebuild.mount-says'),
        ...(pools.length > 0 && { risk }),
        commands: [onNodes([node], [...pools, ...mounts, receiptCommand('rebuild-mounts')])],
      },
      ...provenByReceipt(node, 'rebuild-mounts'),
      undo: 'nothing-to-undo',
    },
    ...(optional.length > 0 ? [optionalPoolsStep(node, optional)] : []),
  ]
}

function writeSteps({ node, passwords, keys }: RebuildInput, { id, write, needs }: StoragePlan): Step[] {
  if (!write) return []
  if (write.from)
    return [entryStep(storageResource, write, { title: say('rebuild.step-storage-edit', { storage: id }) })]
  const [password, key] = [getOwnProperty(passwords, id), getOwnProperty(keys, id)]
  const parameters = {
    ...(password && needs.includes('password') && { password: text`${password}` }),
    ...(key && needs.includes('key') && { 'encryption-key': text`${key}` }),
  }
  const compared = ['type', 'server', 'export', 'share', 'datastore', 'namespace', 'pool', 'vgname', 'thinpool']
  const step = entryStep(storageResource, write, {
    title: say('storage-add.title', { storage: id }),
    parameters,
    compared,
  })
  const { base, vgname = '' } = write.to ?? {}
  // With `base`, PVE formats a LUN on which it finds no volume group (pve-storage: LVMPlugin.pm, on_add_hook).
  const guard: Step['guard'] = async (pve) =>
    base && !(await pve.get('/nodes/{node}/disks/lvm', { node })).children.some(({ name }) => name === vgname)
      ? say('rebuild.no-group', { name: vgname })
      : ((await step.guard?.(pve)) ?? null)
  return [{ ...step, guard }]
}

function keySteps({ keys }: RebuildInput, { id: storage, newKey }: StoragePlan): Step[] {
  const key = getOwnProperty(keys, storage)
  if (!key || !newKey) return []
  return [
    {
      id: 'key',
      title: say('rebuild.step-key', { storage }),
      act: pveshAct('PUT /storage/{storage}', {
        path: { storage },
        node: null,
        parameters: { 'encryption-key': text`${key}` },
      }),
      verify: async (pve) =>
        lacksKey(newKey, (await findStorageConfig(pve, storage))?.key)
          ? say('rebuild.key-missing', { storage, key: newKey })
          : null,
      undo: { notPossible: say('storage-edit.undo-key') },
    },
  ]
}

/** A storage that fails holds back only the guests that need it. */
export const storageSteps = (
  input: RebuildInput,
  storages: readonly StoragePlan[],
  mounts: readonly MountPlan[],
): Step[] => [
  ...mountSteps(input.node, mounts),
  ...storages.flatMap((storage) =>
    [
      ...writeSteps(input, storage),
      ...keySteps(input, storage),
      ...(storage.isUsable ? [{ ...accessCheckStep(storage.id, input.node), id: 'check' }] : []),
    ].map((step) => ({ ...step, id: `${step.id}-${storage.id}`, branch: `storage ${storage.id}` })),
  ),
]
