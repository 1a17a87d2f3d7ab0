import type { GuestRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { GuestActions } from '../../../actions/index.ts'
import { GuestAddress, GuestWebPage } from '../../../addresses/index.ts'
import { apiQuery, useSeesOnlyOwnGuests, useNow } from '../../../api/index.ts'
import { isOnUnreachableNode, useClusterId, useGuestApplications, useGuestState } from '../../../cluster/index.ts'
import { formatDuration } from '../../../format/index.ts'
import { osTypeLabel } from '../../../guest-config/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import {
  Badge,
  buttonClass,
  Crumbs,
  type HeadValue,
  Icon,
  ObjectHead,
  UntrustedText,
  StatusLabel,
  Tag,
} from '../../../ui/index.ts'
import { LastBackupValue } from './LastBackupValue.tsx'
import { useGuestConfig, useMayRun } from './use-guest.ts'

export function GuestHead({ guest }: { guest: GuestRow }) {
  const t = useT()
  const cluster = useClusterId()
  const hasOwnGuests = useSeesOnlyOwnGuests(cluster)
  const config = useGuestConfig(guest)
  const count = useQuery({
    ...apiQuery('readGuestUpdates', { params: { cluster, vmid: guest.id } }),
    enabled: !guest.template,
    staleTime: 600_000,
  }).data?.count
  const packages = count?.packages ?? 0
  const applications = useGuestApplications(guest).rows.filter(({ update }) => update === 'available').length
  const waiting = [
    ...(packages > 0 ? [t('updates:count', { count: packages })] : []),
    ...(applications > 0 ? [t('applications:count', { count: applications })] : []),
  ].join(t('comma'))
  const system = count?.system || (config.data ? osTypeLabel(config.data.data, t) : config.isLoading ? '' : '?')
  const reachable: HeadValue[] = [
    { label: t('guestSettings:webPage'), value: <GuestWebPage guest={guest} />, onPhone: true },
    { label: t('guestSettings:address'), value: <GuestAddress guest={guest} />, onPhone: true },
  ]
  const values: HeadValue[] = [
    ...(guest.template ? [] : reachable),
    {
      label: t('guestSettings:headSystem'),
      value: (
        <span className="min-w-14">
          <UntrustedText text={system} max={40} />
        </span>
      ),
    },
    { label: t('guestSettings:lastBackup'), value: <LastBackupValue guest={guest} /> },
    ...(waiting === '' ? [] : [{ label: t('updates:title'), value: waiting }]),
    ...(hasOwnGuests ? [] : [{ label: t('guestSettings:tags'), value: <Tags guest={guest} /> }]),
  ]
  return (
    <>
      <Crumbs label={t('guest:title')}>
        {hasOwnGuests ? (
          <Link {...paths.ownGuests(cluster)}>{t('guests:mine')}</Link>
        ) : (
          <>
            <Link {...(guest.template ? paths.templates(cluster) : paths.guests(cluster))}>
              {t(guest.template ? 'templates:title' : 'guests:title')}
            </Link>
            <Icon name="right" size={12} />
            <Link {...paths.node(cluster, guest.node)}>
              <UntrustedText text={guest.node} max={63} />
            </Link>
          </>
        )}
        <Icon name="right" size={12} />
        <span>{`${guest.kind === 'qemu' ? 'VM' : 'CT'} ${guest.id}`}</span>
      </Crumbs>
      <ObjectHead
        name={guest.name ?? guest.id}
        state={<TrueState guest={guest} />}
        actions={<GuestActions guest={guest} />}
        values={values}
      />
    </>
  )
}

function TrueState({ guest }: { guest: GuestRow }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const { mark, tone, word, reason, since } = useGuestState(guest)
  const cluster = useClusterId()
  const said =
    since === null ? word : t('guestSettings:stateFor', { state: word, age: formatDuration(now - since, locale) })
  return (
    <p className="flex flex-wrap items-center gap-x-3 gap-y-1">
      <StatusLabel mark={mark} tone={tone}>
        <UntrustedText text={said} max={80} />
      </StatusLabel>
      {reason !== null && <UntrustedText text={reason} max={160} />}
      {!guest.template && (
        <Link {...paths.diagnose(cluster, guest.id)} className="link-action tap text-sm">
          {t('actions:diagnose')}
        </Link>
      )}
      {guest.runsSteward && <Badge kind="ok">{t('guests:stewardWhy')}</Badge>}
    </p>
  )
}

function Tags({ guest }: { guest: GuestRow }) {
  const t = useT()
  const cluster = useClusterId()
  const mayEdit = useMayRun()('guest-config') && !isOnUnreachableNode(guest)
  return (
    <>
      {guest.tags.map((tag) => (
        <Tag key={tag} text={tag} />
      ))}
      {mayEdit ? (
        <Link
          {...paths.guest(cluster, guest.id, 'options')}
          search={{ edit: 'tags' }}
          className={buttonClass({ size: 'small', variant: 'quiet', square: true })}
          aria-label={t('guestSettings:editTags')}
        >
          <Icon name="plus" size={14} />
        </Link>
      ) : (
        guest.tags.length === 0 && '–'
      )}
    </>
  )
}
