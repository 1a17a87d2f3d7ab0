import { findForm, needsConfig, type RunForm as Form } from '@steward/runbooks/forms'
import { type GuestRow, type RunbookId, traitsOf } from '@steward/contracts'
import { parseNodeInterface, storableSettingsOf } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import { type ComponentProps, useMemo, useState } from 'react'
import { type ApiError, currentAppPath, pveQuery, apiQuery, toApiError, openSignInDialog } from '../api/index.ts'
import {
  guestAuditPermission,
  storageAuditPermission,
  ErrorNotice,
  PveQueryBoundary,
  useClusterId,
  useGuests,
  useStorages,
} from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { sanitizeInlineName, Loading, Notice, PageHead, Section, SelectField } from '../ui/index.ts'
import { useNetwork } from './fields/NetworkFields.tsx'
import { guestFieldName } from './form-context.ts'
import { FormPage } from './FormPage.tsx'
import { useUrlFieldValues } from './use-step-navigation.ts'

type Props = {
  runbook: RunbookId
  /** The guest that the form is about, where a link has chosen it. */
  vmid: string | undefined
  Plan: Shared['Plan']
}

/** The form of a runbook, with what it starts from: a draft, a guest's configuration or another guest's settings. */
export function RunForm({ runbook, vmid, Plan }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const form = useMemo(() => findForm(runbook), [runbook])
  const { draft, from } = useSearch({ strict: false })
  // The first save puts the draft into the URL. Only a draft that was there before is read.
  const [opened, setOpened] = useState(draft)
  const kept = useQuery({
    ...apiQuery('readDraft', { params: { cluster, draft: opened ?? '' } }),
    enabled: opened !== undefined,
    staleTime: 0,
    gcTime: 0,
    retry: false,
  })
  const named = kept.data?.guest ?? vmid
  const { rows: guests, isLoading, error } = useGuests()
  const guest = guests.find(({ id }) => id === named)
  // The guest may be removed while its form is open.
  const [lastSeen, setLastSeen] = useState(guest)
  if (guest && guest.id !== lastSeen?.id) setLastSeen(guest)
  const source = opened === undefined && form?.like ? guests.find(({ id }) => id === from) : undefined
  if (!form) return <PageHead title={t('run:planGone')} lead={t('run:planGoneWhy')} />
  if ((opened !== undefined && kept.isPending) || (isLoading && needsConfig(form))) return <Loading rows={4} />
  const shared = { form, vmid, Plan, draft: kept.data ?? null, onOpen: setOpened }
  // Without a sign-in to PVE, as after a restart of Steward, the draft cannot be read but still exists. A draft that has
  // been read stays open, even if a later refresh fails.
  if (!kept.data && kept.error && toApiError(kept.error).code !== 'not-found')
    return <DraftWaits error={toApiError(kept.error)} onAgain={() => void kept.refetch()} />
  const gone = opened !== undefined && !kept.data
  const name = lastSeen?.id === named && lastSeen?.name ? `${lastSeen.name} (${named})` : named
  return (
    <>
      {gone && <Notice tone="warn">{t('run:draftGone')}</Notice>}
      {needsConfig(form) && traitsOf(runbook).section === 'storage' ? (
        <WithStorage {...shared} />
      ) : needsConfig(form) && guestFieldName(form) === null ? (
        <WithInterface {...shared} />
      ) : needsConfig(form) ? (
        guest ? (
          <WithConfig key={`${opened} ${named}`} {...shared} vmid={guest.id} guest={guest} />
        ) : (
          <ChooseGuest form={form} missing={error ? undefined : name} />
        )
      ) : source ? (
        <LikeAnother {...shared} source={source} />
      ) : (
        <FormPage key={opened} {...shared} config={null} />
      )}
    </>
  )
}

function DraftWaits({ error, onAgain }: { error: ApiError; onAgain: () => void }) {
  const t = useT()
  if (error.code !== 'read-only' && error.code !== 'signed-out') return <ErrorNotice error={error} onAgain={onAgain} />
  return (
    <Notice tone="warn">
      {t('run:draftSignIn')}{' '}
      <Link
        {...paths.signIn({ from: `${currentAppPath()}${location.search}` })}
        onClick={openSignInDialog}
        className="link"
      >
        {t('run:signIn')}
      </Link>
    </Notice>
  )
}

type Shared = Omit<ComponentProps<typeof FormPage>, 'config' | 'like' | 'lead'>

function WithConfig({ guest, ...rest }: Shared & { guest: GuestRow }) {
  const { node, kind, vmid } = guest
  const query = useQuery(pveQuery(useClusterId(), 'guestConfig', { node, kind, vmid }))
  return (
    <PveQueryBoundary query={query} right={guestAuditPermission(guest.id)}>
      {(config) => <FormPage {...rest} config={config} />}
    </PveQueryBoundary>
  )
}

/** A form about a node's interface, which is given by the link to it. */
function WithInterface(props: Shared) {
  const t = useT()
  const { node = '', name = '' } = useUrlFieldValues()
  const query = useNetwork(node === '' ? null : node)
  if (node === '') return <PageHead title={t('run:planGone')} lead={t('run:planGoneWhy')} />
  return (
    <PveQueryBoundary query={query} right={{ privilege: 'Sys.Audit', path: `/nodes/${node}` }}>
      {(rows) => {
        const found = rows.find(({ iface }) => iface === name)
        const config = found ? { ...parseNodeInterface(found).settings, type: found.type } : null
        return (
          <FormPage {...props} config={config} lead={`${sanitizeInlineName(name, 40)} · ${sanitizeInlineName(node)}`} />
        )
      }}
    </PveQueryBoundary>
  )
}

/** A form about the storage in its link. Repairs lead here, because a storage that no node lists has no page. */
function WithStorage(props: Shared) {
  const t = useT()
  const { storage = '' } = useUrlFieldValues()
  const query = useQuery({ ...pveQuery(useClusterId(), 'storageConfig', {}), refetchOnMount: 'always' })
  // The form takes its initial values once, so they must not come from the cache.
  if (!query.isFetchedAfterMount) return <Loading rows={4} />
  return (
    <PveQueryBoundary query={query} right={storageAuditPermission(storage)}>
      {(all) => {
        const found = all.find((entry) => entry.storage === storage)
        const name = sanitizeInlineName(storage)
        if (!found) return <PageHead title={t('run:askStorageGone', { name })} lead={t('run:askStorageGoneWhy')} />
        return <FormPage {...props} config={storableSettingsOf(found, /^(storage|digest)$/)} lead={name} />
      }}
    </PveQueryBoundary>
  )
}

/** Starts with the settings of an existing guest. */
function LikeAnother({ source, ...rest }: Shared & { source: GuestRow }) {
  const t = useT()
  const { node, kind, vmid } = source
  const guests = useGuests().rows
  const query = useQuery(pveQuery(useClusterId(), 'guestConfig', { node, kind, vmid }))
  return (
    <PveQueryBoundary query={query} right={guestAuditPermission(source.id)}>
      {(config) => (
        <FormPage
          {...rest}
          config={null}
          like={rest.form.like?.({ guest: source, config, guests }) ?? {}}
          lead={t('run:askLike', { name: sanitizeInlineName(source.name ?? source.id, 63) })}
        />
      )}
    </PveQueryBoundary>
  )
}

/** Asks for the guest first, because the form's initial values depend on it. */
function ChooseGuest({ form, missing }: { form: Form; missing: string | undefined }) {
  const t = useT()
  const navigate = useNavigate()
  const { given } = useSearch({ strict: false })
  // If the link names a storage, only the guests of its nodes can use it.
  const { storage } = useUrlFieldValues()
  const nodes = useStorages().rows.flatMap((row) => (row.storage === storage ? row.node : []))
  const guests = useGuests().rows.filter(({ node }) => nodes.length === 0 || nodes.includes(node))
  // Values that were meant for a removed guest do not apply to another.
  const kept = given !== undefined && missing === undefined && { given }
  return (
    <Section label={t('run:askGuest')} heavy>
      {missing !== undefined && (
        <Notice tone="warn">{t('run:askGuestGone', { name: sanitizeInlineName(missing, 80) })}</Notice>
      )}
      <SelectField
        label={t('run:askGuest')}
        value=""
        onChange={({ target }) =>
          void navigate({ to: '.', search: { runbook: form.runbook, vmid: target.value, ...kept } })
        }
      >
        <option value="">{t('run:choose')}</option>
        {guests.map(({ id, name }) => (
          <option key={id} value={id}>
            {`${sanitizeInlineName(name ?? id, 63)} (${id})`}
          </option>
        ))}
      </SelectField>
    </Section>
  )
}
