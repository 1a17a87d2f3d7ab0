import type { Connection, SectionStatus } from '@steward/contracts'
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { getRouteApi, Link } from '@tanstack/react-router'
import { lazy, Suspense, useState } from 'react'
import {
  api,
  invalidate,
  apiQuery,
  refreshSession,
  useIsClusterAdmin,
  useIsTerminalCodeSession,
  useNow,
  useSubmit,
} from '../../api/index.ts'
import { QueryBoundary, Form } from '../../cluster/index.ts'
import { formatAge, formatClock } from '../../format/index.ts'
import { loadSshAccessStrings, type T, useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import {
  ButtonLink,
  Button,
  type Column,
  DataTable,
  WithLazyStrings,
  Loading,
  PageHead,
  UntrustedText,
  Section,
  StatusLabel,
  TextField,
} from '../../ui/index.ts'
import { ReadingChoice } from '../setup/index.ts'
import { OpenIdAddress } from '../sign-in/index.ts'
import { AddressesForm } from './AddressesForm.tsx'
import { ConfirmChangedCertificate } from './ConfirmChangedCertificate.tsx'
import { ConnectionStateText } from './ConnectionStateText.tsx'
import { NotAdmin } from './NotAdmin.tsx'
import { describeReadingMode } from './reading-mode.ts'
import { SettingsCrumbs } from './SettingsCrumbs.tsx'

const route = getRouteApi('/inside/settings/clusters/$cluster')

export function ConnectionPage() {
  const t = useT()
  const { cluster } = route.useParams()
  const admin = useIsClusterAdmin(cluster)
  const query = useQuery(apiQuery('listConnections'))
  const client = useQueryClient()
  const onChange = (changed: Connection) => {
    client.setQueryData(apiQuery('listConnections').queryKey, (all) =>
      all?.map((connection) => (connection.id === changed.id ? changed : connection)),
    )
    void refreshSession()
  }
  const connection = query.data?.find(({ id }) => id === cluster)
  return (
    <>
      <SettingsCrumbs>
        <Link {...paths.clusterSettings()}>{t('settings:clusters')}</Link>
      </SettingsCrumbs>
      {connection ? (
        // A form filled from one cluster must not be shown for another.
        <ConnectionSettings key={cluster} connection={connection} admin={admin} onChange={onChange} />
      ) : (
        <>
          <PageHead title={query.data && !query.error ? t('errors:cluster-unknown') : t('settings:clusters')} />
          <QueryBoundary query={query} rows={6} />
        </>
      )}
    </>
  )
}

type Props = { connection: Connection; admin: boolean; onChange: (connection: Connection) => void }

function ConnectionSettings({ connection, admin, onChange }: Props) {
  const t = useT()
  const { state } = connection
  const isTerminal = useIsTerminalCodeSession()
  const { do: requested } = route.useSearch()
  return (
    <>
      <PageHead title={connection.name} lead={<ConnectionStateText state={state} />}>
        <UntrustedText text={connection.name} max={64} />
      </PageHead>
      {!admin && <NotAdmin reason={t('settings:notAdmin')} />}
      {(admin || isTerminal) && <ConfirmChangedCertificate connection={connection} onChange={onChange} />}
      <Section label={t('settings:reading')} heavy>
        <ReadingSettings connection={connection} admin={admin} openFirst={requested === 'reading'} />
      </Section>
      {admin && (
        <>
          <Section label={t('settings:rename')}>
            <RenameForm connection={connection} onChange={onChange} />
          </Section>
          <Section label={t('settings:addresses')} small={t('settings:addressesSmall')}>
            <AddressesForm connection={connection} onChange={onChange} />
          </Section>
        </>
      )}
      {admin && connection.realms?.some(({ type }) => type === 'openid') && (
        <Section label="OpenID">
          <OpenIdAddress />
        </Section>
      )}
      {admin && <ChannelLink cluster={connection.id} />}
      <Section
        label={t('settings:parts')}
        small={t('settings:partsSmall', { used: connection.requestsPerMinute, budget: connection.requestBudget })}
      >
        <SectionsTable sections={connection.parts} />
      </Section>
      {admin && (
        <Section label={t('settings:disconnect')}>
          <Disconnect connection={connection} />
        </Section>
      )}
    </>
  )
}

function ReadingSettings({ connection, admin, openFirst }: Omit<Props, 'onChange'> & { openFirst: boolean }) {
  const t = useT()
  const [open, setOpen] = useState(openFirst || connection.reading === null)
  return (
    <div className="grid content-start gap-4">
      <p>{describeReadingMode(connection, t)}</p>
      <div className="flex flex-wrap items-center gap-2">
        {admin && !open && <Button onClick={() => setOpen(true)}>{t('settings:changeReading')}</Button>}
        <Link {...paths.permissions(connection.id)} className="link text-sm">
          {t('shell:permissions')}
        </Link>
      </div>
      {admin && open && (
        <ReadingChoice
          cluster={connection.id}
          onDone={() => {
            setOpen(false)
            void invalidate('listConnections', 'checkPermissions', 'readSession')
          }}
        />
      )}
    </div>
  )
}

const DisconnectDialog = lazy(() =>
  import('./DisconnectDialog.tsx').then((module) => ({ default: module.DisconnectDialog })),
)

function Disconnect({ connection }: { connection: Connection }) {
  const t = useT()
  const [isConfirming, setIsConfirming] = useState(false)
  return (
    <div className="grid content-start gap-4">
      <p className="text-sm text-ink-2">{t('settings:disconnectLead')}</p>
      <div className="flex flex-wrap items-center gap-2">
        <Button variant="danger" onClick={() => setIsConfirming(true)}>
          {t('settings:disconnect')}
        </Button>
      </div>
      {isConfirming && (
        <Suspense fallback={null}>
          <DisconnectDialog connection={connection} onClose={() => setIsConfirming(false)} />
        </Suspense>
      )}
    </div>
  )
}

const columnsOf = (t: T): Column<SectionStatus>[] => [
  { id: 'part', head: t('settings:part'), cell: ({ part: section }) => t(`settings:part-${section}`) },
  { id: 'read', head: t('settings:readAt'), onPhone: 'beside', cell: ({ readAt }) => <ReadAt at={readAt} /> },
  {
    id: 'trouble',
    head: t('settings:trouble'),
    onPhone: 'below',
    cell: ({ error }) =>
      error && (
        <StatusLabel mark="warn" tone="warn">
          <UntrustedText text={error.message} max={160} mono /> {formatClock(error.since)}
        </StatusLabel>
      ),
  },
]

/** Each kind of data, with its last time of reading or its error. */
function SectionsTable({ sections }: { sections: readonly SectionStatus[] }) {
  const t = useT()
  return (
    <DataTable
      label={t('settings:parts')}
      columns={columnsOf(t)}
      rows={sections}
      keyOf={({ part: section }) => section}
    />
  )
}

function ReadAt({ at }: { at: number | null }) {
  const { t, locale } = useLocale()
  const now = useNow()
  if (at === null) return <span className="text-ink-3">{t('shell:readNever')}</span>
  return <span title={formatClock(at, true)}>{t('shell:readAgo', { age: formatAge(now - at, locale) })}</span>
}

type RenameFormProps = { connection: Connection; onChange: (connection: Connection) => void }

function RenameForm({ connection, onChange }: RenameFormProps) {
  const t = useT()
  const [name, setName] = useState(connection.name)
  const submit = useSubmit(async () => {
    onChange(await api.updateConnection({ params: { cluster: connection.id }, body: { name: name.trim() } }))
  })
  const unchanged = name.trim() === '' || name.trim() === connection.name
  return (
    <Form submit={submit} action={!unchanged && t('save')} variant="plain" width="narrow">
      <TextField
        label={t('settings:name')}
        value={name}
        maxLength={64}
        onChange={(event) => setName(event.target.value)}
      />
    </Form>
  )
}

/** A link from a cluster's settings to its SSH access page. */
function ChannelLink({ cluster }: { cluster: string }) {
  return (
    <WithLazyStrings load={loadSshAccessStrings} fallback={<Loading rows={2} />}>
      <LinkSection cluster={cluster} />
    </WithLazyStrings>
  )
}

function LinkSection({ cluster }: { cluster: string }) {
  const t = useT()
  return (
    <Section label={t('channel:title')} small={t('channel:small')}>
      <div className="grid content-start gap-4">
        <p className="text-sm text-ink-2">{t('channel:linkWhy')}</p>
        <div className="flex flex-wrap items-center gap-2">
          <ButtonLink {...paths.nodeShell(cluster)}>{t('channel:link')}</ButtonLink>
        </div>
      </div>
    </Section>
  )
}
