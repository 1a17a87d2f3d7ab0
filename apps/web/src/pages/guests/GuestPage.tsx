import type { GuestRow } from '@steward/contracts'
import { lazy, memo, Suspense } from 'react'
import { ClusterFrame, isOnUnreachableNode, useOverdueShutdown, useFindingsBySubject } from '../../cluster/index.ts'
import { HistorySection } from '../../history/index.ts'
import { useT } from '../../messages/index.ts'
import { type GuestTab, guestTabs, useTab } from '../../routes/index.ts'
import { ActiveRunList } from '../../runs/index.ts'
import { WithHelpStrings, Loading, PageHead, type PageTab, PageTabs } from '../../ui/index.ts'
import { LazyApplicationsSwitch } from '../applications/index.ts'
import { ObjectProblems } from '../findings/index.ts'
import { LazyFirewallTab } from '../firewall/index.ts'
import { ActivityTab } from './guest/ActivityTab.tsx'
import { BackupsSection } from './guest/BackupsSection.tsx'
import { GuestHead } from './guest/GuestHead.tsx'
import { NodeUnreachableNotice } from './guest/NodeUnreachableNotice.tsx'
import { SettingsTab } from './guest/SettingsTab.tsx'
import { SnapshotsSection } from './guest/SnapshotsSection.tsx'
import { SummaryTab } from './guest/SummaryTab.tsx'
import { useGuest, useGuestRuns } from './guest/use-guest.ts'
import { useGuestTabs } from './guest/use-tabs.ts'

export { prefetchGuestPage } from './guest/use-guest.ts'

const GuestUpdatesTab = lazy(() =>
  import('../guest-updates/index.ts').then((module) => ({ default: module.GuestUpdatesTab })),
)

/** It builds all actions of the guest, which neither a change of tab nor a tab's count affects. */
const Head = memo(GuestHead)

export function GuestPage() {
  const t = useT()
  const { vmid, source, guest } = useGuest()
  const findings = useFindingsBySubject()
  if (guest) return <Guest key={guest.id} guest={guest} />
  return (
    <>
      <PageHead title={source.isLoading ? t('guest:title') : t('guest:missing', { id: vmid })} />
      <ClusterFrame source={source}>
        <p className="pb-4 text-ink-2">{t('guest:missingWhy')}</p>
        <WithHelpStrings rows={2}>
          <ObjectProblems rows={findings.guest({ id: vmid })} />
        </WithHelpStrings>
        <div className="pt-8">
          <HistorySection kind="guest" id={vmid} />
        </div>
      </ClusterFrame>
    </>
  )
}

function Guest({ guest }: { guest: GuestRow }) {
  const tabs = useGuestTabs(guest)
  const named = useTab(guestTabs)
  const tab = tabs.some(({ key }) => key === named) ? named : 'summary'
  const hangs = useOverdueShutdown(guest.id) !== null
  // The header already says for how long a shutdown has waited.
  const runs = useGuestRuns(guest).filter(
    ({ runbook, state }) => !(hangs && runbook === 'guest-power' && state === 'running'),
  )
  return (
    <>
      <Head guest={guest} />
      <PageTabs tabs={tabs} current={tab} hasRows />
      <ActiveRunList runs={runs} />
      <Tab guest={guest} tab={tab} tabs={tabs} />
    </>
  )
}

function Tab({ guest, tab, tabs }: { guest: GuestRow; tab: GuestTab; tabs: readonly PageTab[] }) {
  if (tab === 'summary') return <SummaryTab guest={guest} tabs={tabs} />
  if (tab === 'backups') return <BackupsSection guest={guest} />
  if (tab === 'updates')
    return (
      <Suspense fallback={<Loading rows={4} />}>
        <GuestUpdatesTab guest={guest} />
        <LazyApplicationsSwitch guest={guest} />
      </Suspense>
    )
  if (tab === 'activity') return <ActivityTab guest={guest} />
  if (isOnUnreachableNode(guest)) return <NodeUnreachableNotice guest={guest} />
  if (tab === 'firewall') return <LazyFirewallTab scope={`guest/${guest.id}`} />
  return tab === 'snapshots' ? <SnapshotsSection guest={guest} /> : <SettingsTab guest={guest} tab={tab} />
}
