import type { GuestRow } from '@steward/contracts'
import { useNavigate } from '@tanstack/react-router'
import { useSession } from '../../../api/index.ts'
import { useClusterId } from '../../../facts/index.ts'
import type { Disk, Network } from '../../../guest-config/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { toSearch, useOffered } from '../../../runs/index.ts'
import { ButtonLink, Menu, RunTexts } from '../../../ui/index.ts'

/** `asks`: opens a form in which this part of the guest is chosen already; else its plan. */
type Act = {
  id:
    | 'disk'
    | 'disk-move'
    | 'disk-detach'
    | 'disk-attach'
    | 'disk-delete'
    | 'cd'
    | 'nic-change'
    | 'nic-remove'
    | 'device-remove'
  runbook: string
  part: 'disk' | 'nic' | 'key' | null
  asks: boolean
}
const resize: Act = { id: 'disk', runbook: 'guest-disk-grow', part: 'disk', asks: true }
const move: Act = { id: 'disk-move', runbook: 'guest-disk-move', part: 'disk', asks: true }
const detach: Act = { id: 'disk-detach', runbook: 'guest-disk-detach', part: 'disk', asks: false }
const attach: Act = { id: 'disk-attach', runbook: 'guest-disk-attach', part: 'disk', asks: false }
const destroy: Act = { id: 'disk-delete', runbook: 'guest-disk-delete', part: 'disk', asks: false }
const media: Act = { id: 'cd', runbook: 'guest-cd', part: null, asks: true }
const ofCard: readonly Act[] = [
  { id: 'nic-change', runbook: 'guest-network', part: 'nic', asks: true },
  { id: 'nic-remove', runbook: 'guest-network-remove', part: 'nic', asks: false },
]

const ofDevice: readonly Act[] = [{ id: 'device-remove', runbook: 'guest-device-remove', part: 'key', asks: false }]

const ofDisk = ({ kind, template }: GuestRow, { role }: Disk): readonly Act[] => {
  if (role === 'unused') return kind === 'qemu' ? [attach, destroy] : [destroy]
  if (role === 'cdrom' || role === 'emptyCdrom' || role === 'hostCdrom') return [media]
  if (role === 'root') return [resize, move]
  if (role === 'disk' || role === 'mount') return template ? [move] : [resize, move, detach]
  return []
}

export const DiskActs = ({ guest, disk }: { guest: GuestRow; disk: Disk }) => (
  <PartActs guest={guest} part={disk.slot} acts={ofDisk(guest, disk)} />
)
export const CardActs = ({ guest, card }: { guest: GuestRow; card: Network }) => (
  <PartActs guest={guest} part={card.slot} acts={guest.template ? [] : ofCard} />
)

export const DeviceActs = ({ guest, slot }: { guest: GuestRow; slot: string }) => (
  <PartActs guest={guest} part={slot} acts={guest.template ? [] : ofDevice} />
)

type PartActsProps = { guest: GuestRow; part: string; acts: readonly Act[] }

function PartActs(props: PartActsProps) {
  const canChange = useCanChange()
  const offered = useOffered()
  const acts = props.acts.filter(({ runbook }) => offered.has(runbook))
  if (!canChange || acts.length === 0) return null
  return (
    <RunTexts>
      <PartMenu {...props} acts={acts} />
    </RunTexts>
  )
}

function PartMenu({ guest, part, acts }: PartActsProps) {
  const t = useT()
  const cluster = useClusterId()
  const navigate = useNavigate()
  const choose = ({ runbook, part: name, asks }: Act) => {
    const given = name === null ? {} : { [name]: part }
    void navigate(
      asks
        ? paths.askRun(cluster, { runbook, vmid: guest.id, given })
        : paths.planRun(cluster, toSearch({ runbook, input: { vmid: guest.vmid, ...given } })),
    )
  }
  const parts = () => [{ items: acts.map((act) => ({ label: t(`actions:${act.id}`), onChoose: () => choose(act) })) }]
  return <Menu size="small" label={t('run:offWhy', { what: t('run:moreActions'), reason: part })} parts={parts} />
}

const adding = {
  'disk-add': 'guest-disk-add',
  'nic-add': 'guest-network',
  'device-add': 'guest-device-add',
  snapshot: 'guest-snapshot',
  backup: 'guest-backup',
} as const

/** Makes one more of what a section lists: a disk, a snapshot, a backup. */
export function AddButton({ guest, what }: { guest: GuestRow; what: keyof typeof adding }) {
  const canChange = useCanChange()
  const offered = useOffered()
  const runbook = adding[what]
  if (!canChange || guest.template || guest.unknown !== null || !offered.has(runbook)) return null
  return (
    <RunTexts>
      <AddLink guest={guest} what={what} runbook={runbook} />
    </RunTexts>
  )
}

function AddLink({ guest, what, runbook }: { guest: GuestRow; what: keyof typeof adding; runbook: string }) {
  const t = useT()
  const cluster = useClusterId()
  return (
    <p className="pt-3 max-md:pt-6">
      <ButtonLink size="small" icon="plus" {...paths.askRun(cluster, { runbook, vmid: guest.id })}>
        {t(`actions:${what}`)}
      </ButtonLink>
    </p>
  )
}

const useCanChange = () => useSession()?.session?.mode === 'signed-in'
