import { Link } from '@tanstack/react-router'
import { useIsClusterAdmin, useSession } from '../api/index.ts'
import { useCluster } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { Icon, Logo, StatusIcon, Popover, popoverItemClass, UntrustedText } from '../ui/index.ts'

const classes =
  'flex h-9 min-w-0 flex-none items-center gap-2.5 pe-4 ps-gutter font-semibold max-lg:h-touch max-lg:shrink lg:ps-5'

export function ClusterSwitch({ cluster }: { cluster: string | null }) {
  if (cluster !== null) return <Switch cluster={cluster} />
  return (
    <Link to="/" className={classes}>
      <Logo />
      Steward
    </Link>
  )
}

function Switch({ cluster }: { cluster: string }) {
  const t = useT()
  const session = useSession()
  const administers = useIsClusterAdmin(cluster)
  const frozen = (useCluster().clusterStatus?.freeze ?? null) !== null
  const known = session?.clusters ?? []
  const name = known.find(({ id }) => id === cluster)?.name ?? cluster
  return (
    <Popover
      side="start"
      className={`${classes} cursor-pointer focus-visible:shadow-none focus-visible:inset-ring-2 focus-visible:inset-ring-accent`}
      label={t('shell:clusterSwitch', { name })}
      trigger={
        <>
          <Logo />
          <span className="me-auto min-w-0 truncate">
            <UntrustedText text={name} max={48} />
          </span>
          <Icon name="down" size={14} />
        </>
      }
    >
      {(close) => (
        <>
          {known.length > 1 && (
            <>
              <Link {...paths.clusters()} className={popoverItemClass} onClick={close}>
                {t('shell:allClusters')}
              </Link>
              <hr className="mx-2.5 my-1.5 border-t border-line" />
            </>
          )}
          {known.map(({ id, name: word, reachable }) => (
            <Link key={id} {...paths.overview(id)} className={popoverItemClass} onClick={close}>
              <UntrustedText text={word} max={48} />
              {!reachable && <span className="text-ink-3">{t('shell:notReachable')}</span>}
              {id === cluster && <Icon name="check" size={14} />}
            </Link>
          ))}
          {administers && (
            <>
              <hr className="mx-2.5 my-1.5 border-t border-line" />
              <Link {...paths.freeze(cluster)} className={popoverItemClass} onClick={close}>
                <StatusIcon name="frozen" />
                {t(frozen ? 'shell:thaw' : 'shell:freeze')}
              </Link>
            </>
          )}
          {session?.session?.admin && (
            <>
              <hr className="mx-2.5 my-1.5 border-t border-line" />
              <Link {...paths.addCluster()} className={popoverItemClass} onClick={close}>
                <Icon name="plus" size={14} />
                {t('shell:addCluster')}
              </Link>
            </>
          )}
        </>
      )}
    </Popover>
  )
}
