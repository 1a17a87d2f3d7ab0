import type { OwnCertificate, RootCertificate } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { apiQuery, toApiError, usePublicUrl, useSession } from '../../../api/index.ts'
import { QrCode } from '../../../board/index.ts'
import { ClusterFrame } from '../../../cluster/index.ts'
import { formatDateTime } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { PlainPage } from '../../../shell/index.ts'
import { ButtonLink, Card, Disclosure, Fingerprint, Icon, KeyValues, PageHead, Section } from '../../../ui/index.ts'
import { OpenToDevices } from '../OpenToDevices.tsx'
import { InstallSteps } from './InstallSteps.tsx'
import { ReplaceRootCertificate } from './ReplaceRoot.tsx'
import { detectOperatingSystem, operatingSystems } from './systems.ts'

/** Explains how to make a device trust this server. It needs no sign-in, because a new phone comes here first. */
export function CertificatePage() {
  const t = useT()
  const query = useQuery(apiQuery('readCertificate'))
  const isSignedIn = Boolean(useSession()?.session)
  const listState = {
    isLoading: query.isPending,
    error: query.data === undefined && query.error ? toApiError(query.error) : null,
    again: () => void query.refetch(),
  }
  return (
    <PlainPage>
      <PageHead
        title={t('certificate:title')}
        lead={query.data?.root && t('certificate:lead')}
        aside={
          isSignedIn && (
            <ButtonLink {...paths.settings()} variant="quiet">
              <Icon name="left" size={14} />
              {t('settings:title')}
            </ButtonLink>
          )
        }
      />
      <ClusterFrame source={listState}>
        {query.data?.root ? (
          <Install certificate={query.data} root={query.data.root} isSignedIn={isSignedIn} />
        ) : (
          query.data &&
          (query.data.earlier ? (
            <Earlier certificate={query.data} isSignedIn={isSignedIn} />
          ) : (
            <NothingToInstall certificate={query.data} />
          ))
        )}
      </ClusterFrame>
    </PlainPage>
  )
}

function NothingToInstall({ certificate: { source, endsAt } }: { certificate: OwnCertificate }) {
  const { t, locale } = useLocale()
  return (
    <Card>
      <p className="font-medium">{t(source === 'given' ? 'certificate:given' : 'certificate:none')}</p>
      <p className="text-sm text-ink-2">
        {source === 'given'
          ? t('certificate:givenWhy', { date: formatDateTime(endsAt ?? 0, locale) })
          : t('certificate:noneWhy')}
      </p>
      {source === 'none' && <OpenToDevices />}
    </Card>
  )
}

function Earlier({ certificate: { endsAt }, isSignedIn }: Omit<Props, 'root'>) {
  const { t, locale } = useLocale()
  return (
    <Card>
      <p className="font-medium">{t('certificate:earlier')}</p>
      <p className="text-sm text-ink-2">{t('certificate:earlierWhy', { date: formatDateTime(endsAt ?? 0, locale) })}</p>
      {isSignedIn && (
        <ReplaceRootCertificate
          file={operatingSystems.find(({ id }) => id === detectOperatingSystem(navigator))?.file ?? 'crt'}
        />
      )}
    </Card>
  )
}

type Props = { certificate: OwnCertificate; root: RootCertificate; isSignedIn: boolean }

function Install({ certificate, root, isSignedIn }: Props) {
  const { t, locale } = useLocale()
  const here = detectOperatingSystem(navigator)
  const own = usePublicUrl()
  const address = `${own}${paths.certificate().to}`
  return (
    <>
      {isSignedIn && !certificate.isForHere && (
        <Card variant="next">
          <p className="font-medium">{t('certificate:notHere', { host: location.hostname })}</p>
          <p className="text-sm text-ink-2">{t('certificate:notHereWhy')}</p>
          <ReplaceRootCertificate file={operatingSystems.find(({ id }) => id === here)?.file ?? 'crt'} />
        </Card>
      )}
      <Section label={t('certificate:here')} small={t(`certificate:system-${here}`)} heavy>
        {operatingSystems
          .filter(({ id }) => id === here)
          .map((system) => (
            <InstallSteps key={system.id} system={system} root={root} />
          ))}
      </Section>
      <Section label={t('certificate:otherDevice')}>
        {own === null ? (
          <p className="text-sm text-ink-2">{t('certificate:loopback', { host: location.host })}</p>
        ) : (
          <div className="flex flex-wrap items-center gap-6">
            <QrCode text={address} label={address} />
            <p className="max-w-96 text-sm wrap-anywhere text-ink-2">{t('certificate:scan', { address })}</p>
          </div>
        )}
      </Section>
      <Section label={t('certificate:others')}>
        <div className="grid gap-3">
          {operatingSystems
            .filter(({ id }) => id !== here)
            .map((system) => (
              <Disclosure key={system.id} summary={t(`certificate:system-${system.id}`)}>
                <InstallSteps system={system} root={root} />
              </Disclosure>
            ))}
        </div>
      </Section>
      <Section label={t('certificate:details')}>
        <div className="grid justify-items-start gap-4">
          <KeyValues
            rows={[
              { label: t('certificate:name'), value: root.name },
              { label: t('certificate:fingerprint'), value: <Fingerprint value={root.fingerprint} /> },
              { label: t('certificate:until'), value: formatDateTime(root.endsAt, locale) },
              { label: t('certificate:permits'), value: t('certificate:permitsWhat') },
            ]}
          />
          {isSignedIn && certificate.isForHere && (
            <ReplaceRootCertificate file={operatingSystems.find(({ id }) => id === here)?.file ?? 'crt'} />
          )}
        </div>
      </Section>
    </>
  )
}
