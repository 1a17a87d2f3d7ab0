import type { GuestRow } from '@steward/contracts'
import { useHasOwnGuests } from '../../api/index.ts'
import { FactsFrame, isAway, useClusterId, useOwnFindings } from '../../facts/index.ts'
import { useT } from '../../messages/index.ts'
import { CopyButton, Empty, inSentence, PageHead, HelpTexts, RunTexts, Section, Unknown } from '../../ui/index.ts'
import { GuestActions } from '../../actions/index.ts'
import { RunsAtWork, useRuns } from '../../runs/index.ts'
import { NotesSection } from '../../notes/index.ts'
import { PastSection } from '../../past/index.ts'
import { OwnProblems } from '../findings/index.ts'
import { TemplateSection } from '../templates/index.ts'
import { Addresses } from './guest/Addresses.tsx'
import { BackupsSection } from './guest/BackupsSection.tsx'
import { CloudInitSection } from './guest/CloudInitSection.tsx'
import { ConfigSection } from './guest/ConfigSection.tsx'
import { DisksSection } from './guest/DisksSection.tsx'
import { GuestHead } from './guest/GuestHead.tsx'
import { HistorySection } from './guest/HistorySection.tsx'
import { DevicesSection } from './guest/DevicesSection.tsx'
import { NetworksSection } from './guest/NetworksSection.tsx'
import { NowSection } from './guest/NowSection.tsx'
import { PendingSection } from './guest/PendingSection.tsx'
import { SnapshotsSection } from './guest/SnapshotsSection.tsx'
import { TasksSection } from './guest/TasksSection.tsx'
import { useGuest, useGuestConfig } from './guest/use-guest.ts'
import { StuckSection } from './stuck/StuckSection.tsx'

/** An active run that changes this guest. */
function GuestRuns({ vmid }: { vmid: string }) {
  const runs = useRuns().rows.filter(({ subject }) => subject.kind === 'guest' && subject.id === vmid)
  return <RunsAtWork runs={runs} />
}

export function GuestPage() {
  const t = useT()
  const { vmid, facts, guest } = useGuest()
  const findings = useOwnFindings()
  const hasOwnGuests = useHasOwnGuests(useClusterId())
  if (!guest)
    return (
      <>
        <PageHead title={facts.isLoading ? t('guest:title') : t('guest:missing', { id: vmid })} />
        <FactsFrame facts={facts}>
          <Empty title={t('guest:missing', { id: vmid })}>{t('guest:missingWhy')}</Empty>
          <HelpTexts rows={2}>
            <OwnProblems rows={findings.guest({ id: vmid })} />
          </HelpTexts>
          <div className="pt-8">
            <PastSection kind="guest" id={vmid} />
          </div>
        </FactsFrame>
      </>
    )
  if (hasOwnGuests) return <OwnGuest guest={guest} />
  // Everything below is asked from the guest's own node; a node that is gone would only be waited for.
  const away = isAway(guest)
  return (
    <>
      <GuestHead guest={guest} />
      <RunTexts>
        <GuestActions guest={guest} />
        <GuestRuns vmid={guest.id} />
      </RunTexts>
      <OwnProblems rows={findings.guest(guest)} />
      <NowSection guest={guest} isAway={away} />
      {guest.template ? (
        <TemplateSection guest={guest} />
      ) : (
        <HelpTexts rows={2}>
          <StuckSection guest={guest} />
        </HelpTexts>
      )}
      {away ? (
        <Section label={t('guest:config')}>
          <Unknown why={t('guest:away', { node: inSentence(guest.node) })} />
        </Section>
      ) : (
        <>
          <PendingSection guest={guest} />
          <HistorySection guest={guest} />
          <ConfigSection guest={guest} />
          <CloudInitSection guest={guest} />
          <DisksSection guest={guest} />
          <NetworksSection guest={guest} />
          {guest.kind === 'qemu' && <DevicesSection guest={guest} />}
          <SnapshotsSection guest={guest} />
          <BackupsSection guest={guest} />
          <TasksSection guest={guest} />
          <GuestNotes guest={guest} />
        </>
      )}
      {!guest.template && <PastSection kind="guest" id={guest.id} />}
    </>
  )
}

/** For who uses the guest: how it is, and what they can do for it. */
function OwnGuest({ guest }: { guest: GuestRow }) {
  const t = useT()
  return (
    <>
      <GuestHead guest={guest} />
      <RunTexts>
        <GuestActions guest={guest} />
        <GuestRuns vmid={guest.id} />
      </RunTexts>
      <div className="pt-6">
        <Section label={t('guest:networks')}>
          {guest.address && (
            <p className="flex items-center font-mono text-sm">
              {guest.address.text}
              <CopyButton text={guest.address.text} />
            </p>
          )}
          <Addresses guest={guest} />
        </Section>
        <SnapshotsSection guest={guest} />
        <BackupsSection guest={guest} />
        <TasksSection guest={guest} />
        <GuestNotes guest={guest} />
      </div>
    </>
  )
}

function GuestNotes({ guest }: { guest: GuestRow }) {
  const config = useGuestConfig(guest)
  if (!config.data) return null
  return (
    <NotesSection
      of={{ runbook: 'guest-notes', vmid: guest.vmid }}
      notes={config.data.data['description'] ?? ''}
      onChanged={() => void config.refetch()}
    />
  )
}
