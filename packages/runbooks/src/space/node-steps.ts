import type { TranslatableMessage } from '@steward/contracts'
import { pveAct } from '../acts.ts'
import { onNodes } from '../channel/manual-step.ts'
import { provenByReceipt } from '../channel/receipt.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { receiptCommand, shellLine } from '../shell-words.ts'
import type { Step } from '../step.ts'
import { touched } from '../touched.ts'
import { formatSpace, mebibyte } from './limits.ts'
import type { SpaceAction } from './proposal.ts'
import { keptJournalMib } from './proposals/root-disk.ts'
import { findThinPool } from './thin-pool.ts'

type Action<Kind> = Extract<SpaceAction, { kind: Kind }>

export function growPoolStep(node: string, { pool, part, from, mib }: Action<'grow-pool'>): Step {
  const to = mib * mebibyte
  const hasGrown = async (pve: PveReader) => ((await findThinPool(pve, node, pool))?.[part].size ?? 0) >= to
  return {
    id: 'grow',
    title: say(`space.grow-${part}`, { pool, size: formatSpace(to - from) }),
    act: { kind: 'shell', node, command: { name: 'thin-pool-grow', pool, part, mib }, risk: say('space.grow-final') },
    change: [{ what: pool, from: formatSpace(from), to: formatSpace(to) }],
    isAlreadyDone: hasGrown,
    verify: async (pve) => ((await hasGrown(pve)) ? null : say('space.not-grown', { pool })),
    undo: { notPossible: say('space.grow-final') },
  }
}

/** A guest that cannot be trimmed must not hold up the others. */
export function trimStep({ guest: { vmid, kind, node, name } }: Action<'trim'>): Step {
  const common = {
    id: 'trim',
    title: say('space.trim-step', { name }),
    optional: true,
    undo: 'nothing-to-undo',
  } as const
  if (kind === 'lxc')
    return {
      ...common,
      act: { kind: 'shell', node, command: { name: 'container-trim', vmid } },
      ...provenByReceipt(node, `trim-${vmid}`),
    }
  return {
    ...common,
    act: pveAct('POST /nodes/{node}/qemu/{vmid}/agent/fstrim', {
      path: { node, vmid },
      shell: ['qm', 'guest', 'cmd', String(vmid), 'fstrim'],
    }),
    // The agent answers nothing else until it has finished. What it has freed shows in the storage's usage.
    provenByTask: true,
    verify: async (pve) => ((await pve.guest.fileSystems({ node, vmid })) ? null : say('grow-fs.silent')),
  }
}

export const packageCacheStep = (node: string): Step => ({
  id: 'packages',
  title: say('space.packages'),
  act: { kind: 'shell', node, command: { name: 'packages-clean' } },
  ...provenByReceipt(node, 'clean'),
  undo: 'nothing-to-undo',
})

type Manual = { id: string; title: TranslatableMessage; risk: TranslatableMessage; line: string }

const manualStep = (node: string, { id, title, risk, line }: Manual): Step => ({
  id,
  title,
  act: {
    kind: 'person',
    touches: [touched.node(node, 'storage')],
    noEffects: 'frees space that no guest uses',
    says: say('space.receipt'),
    risk,
    commands: [onNodes([node], [line, receiptCommand(id)])],
  },
  ...provenByReceipt(node, id),
  undo: { notPossible: say('space.no-undo') },
})

/** Never over SSH: anyone with Steward's key could erase the record of its use. */
export const journalStep = (node: string): Step =>
  manualStep(node, {
    id: 'journal',
    title: say('space.journal', { mib: keptJournalMib }),
    risk: say('space.journal-risk'),
    line: `journalctl --vacuum-size=${keptJournalMib}M`,
  })

export const unreserveStep = (node: string, { datasets }: Action<'unreserve'>): Step =>
  manualStep(node, {
    id: 'unreserve',
    title: say('space.unreserve', { count: datasets.length }),
    risk: say('space.unreserve-risk'),
    line: shellLine(['zfs', 'set', 'refreservation=none', ...datasets]),
  })

/**
 * A private view of the root disk has no mounts, so the storage's own files are out of reach. Only a symbolic link could
 * lead back to them, which the test rules out.
 */
export function coveredFilesStep(node: string, { path }: Action<'delete-covered'>): Step {
  const enter = `mount -n --bind / /mnt && cd -P /mnt${path} && test "$PWD" = /mnt${path}`
  const script = `${enter} && du -ah . | sort -h | tail -n 20 && { test -z "$(ls -A)" || rm -rI ./*; }`
  return manualStep(node, {
    id: 'covered',
    title: say('space.covered', { path }),
    risk: say('space.covered-risk'),
    line: shellLine(['unshare', '-m', 'bash', '-O', 'dotglob', '-c', script]),
  })
}

export function kernelsStep(node: string, { packages }: Action<'remove-kernels'>): Step {
  const countLeft = async (pve: PveReader) =>
    (await pve.space.oldKernels(node)).filter((kernel) => packages.includes(kernel.package)).length
  return {
    id: 'kernels',
    title: say('space.kernels', { count: packages.length }),
    act: {
      kind: 'person',
      touches: [touched.node(node, 'storage', 'version')],
      noEffects: 'installs nothing, and has to work on a full disk',
      says: say('space.kernels-stay'),
      risk: say('space.kernels-risk'),
      commands: [onNodes([node], ['proxmox-boot-tool kernel list', shellLine(['apt-get', 'purge', ...packages])])],
    },
    isAlreadyDone: async (pve) => (await countLeft(pve)) === 0,
    // The node may have been booted with one of them meanwhile.
    guard: async (pve) => ((await countLeft(pve)) === packages.length ? null : say('space.outdated')),
    verify: async (pve) => ((await countLeft(pve)) === 0 ? null : say('space.no-receipt')),
    undo: { notPossible: say('space.no-undo') },
  }
}
