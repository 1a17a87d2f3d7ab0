import type { ApplicationDetails, ApplicationService, RollbackCoverage } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { GuestWebLink } from '../../addresses/index.ts'
import { FormError, useClusterId, QueryBoundary } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import {
  Button,
  ButtonLink,
  ResultColumn,
  Section,
  Sheet,
  StatusList,
  StatusListItem,
  UntrustedText,
} from '../../ui/index.ts'
import { stateMarks, UpdateText } from './cells.tsx'
import { coveredLines, outsideLines } from './coverage-lines.ts'
import { type ApplicationLine, mayUpdate } from './groups.ts'
import { LastResult } from './LastResult.tsx'
import { updateLink } from './links.ts'
import { guestNameOf, inline } from './names.ts'
import { OnFailureChoice } from './OnFailureChoice.tsx'
import { applicationQuery } from './use-applications.ts'
import { useSaveSettings } from './use-save-settings.ts'

/** One application: its services, what a rollback would cover, and its last updates. */
export function ApplicationSheet({ line, onClose }: { line: ApplicationLine; onClose: () => void }) {
  const t = useT()
  const cluster = useClusterId()
  const { guest, name, coverage } = line
  const query = useQuery(applicationQuery(cluster, guest.id, name))
  const guestName = guestNameOf(guest)
  return (
    <Sheet
      open
      onClose={onClose}
      title={t('applications:nameInGuest', { name: inline(name), guest: guestName })}
      lead={<UpdateText row={line} isLong />}
    >
      <div className="flex flex-wrap items-center gap-2 text-sm">
        {mayUpdate(line) && (
          <ButtonLink variant="primary" {...updateLink(cluster, line)}>
            {t('applications:update')}
          </ButtonLink>
        )}
        <Button onClick={onClose}>{t('close')}</Button>
        <GuestWebLink guest={line} variant="accent" />
      </div>
      {coverage && <OnFailureSetting line={line} method={coverage.method} />}
      <QueryBoundary query={query} rows={5} keepsContent>
        {({ services, history }) => (
          <div>
            <Services services={services} />
            {coverage && (
              <>
                <ResultColumn label={t('applications:covers')} lines={coveredLines(coverage, guestName, t)} />
                <ResultColumn label={t('applications:notCovered')} lines={outsideLines(coverage, guestName, t)} />
              </>
            )}
            <History history={history} />
          </div>
        )}
      </QueryBoundary>
    </Sheet>
  )
}

function OnFailureSetting({ line, method }: { line: ApplicationLine; method: RollbackCoverage['method'] }) {
  const t = useT()
  const submit = useSaveSettings(line)
  return (
    <div>
      <OnFailureChoice
        label={t('applications:ifUpdateFails')}
        choices={['ask', 'roll-back', 'auto']}
        value={line.onFailure ?? 'auto'}
        method={method}
        mayRollBack={method === 'snapshot' && !line.guest.runsSteward}
        disabled={!line.mayConfigure}
        onChange={(choice) => submit.run({ onFailure: choice === 'auto' ? null : choice })}
      />
      <FormError error={submit.error} />
    </div>
  )
}

function Services({ services }: { services: readonly ApplicationService[] }) {
  const t = useT()
  return (
    <Section bare label={t('applications:services')}>
      {services.length === 0 && <p className="text-sm text-ink-2">{t('applications:hidden')}</p>}
      <StatusList>
        {services.map(({ name, image, version, state, update, logLine }) => (
          <StatusListItem key={name} mark={stateMarks[state]}>
            <b className="font-medium">
              <UntrustedText text={name} max={63} />
            </b>{' '}
            {version && inline(version)} · {t(`applications:state-${state}`)} · {t(`applications:update-${update}`)}
            <span className="block text-xs text-ink-3">
              <UntrustedText text={image} max={160} mono />
            </span>
            {logLine && (
              <span className="block pt-1">
                {t('applications:logged')} <UntrustedText text={logLine} max={300} mono />
              </span>
            )}
          </StatusListItem>
        ))}
      </StatusList>
    </Section>
  )
}

function History({ history }: Pick<ApplicationDetails, 'history'>) {
  const { t, locale } = useLocale()
  if (history.length === 0) return null
  return (
    <Section bare label={t('guestUpdates:history')}>
      <ul className="text-sm">
        {history.map((update, index) => (
          <li key={update.run} className="grid gap-1 border-t border-line py-2">
            <time className="text-ink-3 tabular-nums">{formatDateTime(update.at, locale)}</time>
            <LastResult result={update} isPast={index > 0} />
          </li>
        ))}
      </ul>
    </Section>
  )
}
