import type { RunCheck } from '@steward/contracts'
import { formatDisplaySize } from '@steward/pve-format'
import * as z from 'zod'
import { ThinPoolName } from '../channel/commands.ts'
import { onNodes } from '../channel/manual-step.ts'
import { provenByReceipt, receiptPermission } from '../channel/receipt.ts'
import { block, defineRunbook, listChecks, ok, warn } from '../define-runbook.ts'
import { node as nodeField } from '../form/fields.ts'
import { joinGuestNames } from '../shared/guest/read-guest.ts'
import type { PolledGuest, PveReader, ThinPoolNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import { receiptCommand } from '../shell-words.ts'
import type { Step } from '../step.ts'
import { readStorageConfigs } from '../storage/config/resource.ts'
import { touched } from '../touched.ts'
import { guestsOnStorage } from './guests-on.ts'
import { findThinPool, thinPoolNameOf, usedShareOf } from './thin-pool.ts'

const Input = z.object({ node: nodeField(), pool: ThinPoolName })
type Input = z.infer<typeof Input>
type Guest = Pick<PolledGuest, 'vmid' | 'name' | 'kind'> & { isRunning: boolean }
type Readings = { found: ThinPoolNow | null; storages: readonly string[]; guests: readonly Guest[] }

/** Rebuilds the metadata of a thin pool. That can lose data, so only the user sends the command. */
export const thinPoolRepair = defineRunbook<Input, Readings>({
  id: 'thin-pool-repair',
  changes: ['disk-pools'],
  input: Input,
  async read({ node, pool }, pve) {
    const here = new Set((await pve.storage.on(node)).map(({ storage }) => storage))
    const storages = (await readStorageConfigs(pve)).flatMap(({ id, settings }) =>
      here.has(id) && thinPoolNameOf(settings) === pool ? [id] : [],
    )
    return { found: await findThinPool(pve, node, pool), storages, guests: await readGuests(pve, node, storages) }
  },
  title: (input) => say('pool-repair.title', input),
  checks: checksOf,
  confirm: ({ pool }) => pool,
  steps: (input, { storages }) => [repairStep(input, storages), activeStep(input, storages)],
  impact: ({ pool }) => ({ downtime: 'none', data: 'unsaved-work', says: say('pool-repair.risk', { pool }) }),
  next: (_, { guests }) =>
    guests
      .slice(0, 3)
      .map(({ vmid, name, kind }) =>
        kind === 'lxc'
          ? { title: say('fsck.title', { name }), runbook: 'container-fsck', input: { vmid } }
          : { title: say('power.title-start', { name }), runbook: 'guest-power', input: { vmid, action: 'start' } },
      ),
  permissions: [{ privilege: 'Sys.Modify', on: '/' }, ({ node }) => [receiptPermission(node)]],
})

async function readGuests(pve: PveReader, node: string, storages: readonly string[]): Promise<Guest[]> {
  const polled = await pve.space.guests()
  const onPool = storages.flatMap((storage) => guestsOnStorage(polled, { node, storage, shared: false }))
  return (await pve.node.guests(node))
    .filter(({ vmid, template }) => !template && onPool.some((guest) => guest.vmid === vmid && guest.disks.length > 0))
    .map(({ vmid, name, kind, status }) => ({ vmid, name, kind, isRunning: status === 'running' }))
}

function inUseMessage(guests: readonly Guest[]) {
  const running = guests.filter(({ isRunning }) => isRunning)
  return running.length > 0 ? say('pool-repair.in-use', { names: joinGuestNames(running) }) : null
}

function checksOf(input: Input, { found, guests }: Readings): RunCheck[] {
  if (!found) return [block('pool', say('pool-repair.missing', input))]
  // A pool whose metadata has run out stays active, but read-only.
  if (found.isActive && usedShareOf(found.metadata) < 0.95) return [block('pool', say('pool-repair.works', input))]
  const inUse = inUseMessage(guests)
  const { size } = found.metadata
  return listChecks(
    inUse ? block('guests', inUse) : ok('guests', say('pool-repair.unused')),
    (found.groupFree ?? 0) < size && warn('room', say('pool-repair.tight', { size: formatDisplaySize(size) })),
  )
}

function repairStep({ node, pool }: Input, storages: readonly string[]): Step {
  const [group, name] = pool.split('/')
  const lines = [
    `lvchange -an -S pool_lv=${name} ${group}`,
    `lvchange -an ${pool}`,
    `lvconvert --repair ${pool}`,
    `lvchange -ay ${pool}`,
    receiptCommand('pool-repair'),
  ]
  return {
    id: 'repair',
    title: say('pool-repair.step'),
    act: {
      kind: 'person',
      touches: [touched.node(node, 'storage')],
      noEffects: 'the guests on the pool are off, and LVM keeps the old metadata',
      says: say('pool-repair.says'),
      risk: say('pool-repair.risk', { pool }),
      commands: [onNodes([node], lines)],
    },
    guard: async (pve) => inUseMessage(await readGuests(pve, node, storages)),
    ...provenByReceipt(node, 'pool-repair'),
    remark: async () => say('pool-repair.kept', { pool }),
    undo: { notPossible: say('fsck.undo') },
  }
}

const activeStep = ({ node, pool }: Input, storages: readonly string[]): Step => ({
  id: 'active',
  title: say('pool-repair.check'),
  act: null,
  async verify(pve) {
    for (const storage of storages) {
      const error = await pve.storage.whyInactive({ node, storage })
      if (error !== null) return say('safety.storage-error', { storage, node, error })
    }
    return (await findThinPool(pve, node, pool))?.isActive ? null : say('pool-repair.inactive', { pool })
  },
  undo: 'nothing-to-undo',
})
