import type { RunSubject } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId, useGuests } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { runLabel, useRunNavItem } from '../../runs/index.ts'
import { Crumbs, Icon, UntrustedText } from '../../ui/index.ts'

type Props = {
  subject?: RunSubject
  /** The subject's VMID belongs to another guest now, so it is not linked. */
  isGuestReplaced?: true | undefined
  /** The application in that guest. */
  application?: string
  id?: number
  parent?: number | null
}

/** A run's breadcrumbs: its navigation item › its subject › the run, or its parent run. */
export function RunCrumbs({ subject, isGuestReplaced, application, id, parent }: Props) {
  const t = useT()
  const place = useRunNavItem()
  const cluster = useClusterId()
  return (
    <Crumbs label={t('run:title')}>
      <Link {...place.link}>{t(`shell:${place.key}`)}</Link>
      {parent !== undefined && parent !== null && (
        <>
          <Icon name="right" size={12} />
          <Link {...paths.run(cluster, parent)}>{runLabel(parent)}</Link>
        </>
      )}
      {subject && subject.kind !== 'bulk' && !isGuestReplaced && <SubjectCrumb subject={subject} />}
      {application !== undefined && (
        <>
          <Icon name="right" size={12} />
          <UntrustedText text={application} max={63} />
        </>
      )}
      {id !== undefined && (
        <>
          <Icon name="right" size={12} />
          <span>{runLabel(id)}</span>
        </>
      )}
    </Crumbs>
  )
}

function SubjectCrumb({ subject }: { subject: RunSubject }) {
  const cluster = useClusterId()
  const guests = useGuests()
  const name = guests.rows.find(({ id }) => subject.kind === 'guest' && id === subject.id)?.name ?? subject.id
  const word = <UntrustedText text={name} max={63} />
  if (subject.kind === 'cluster') return null
  return (
    <>
      <Icon name="right" size={12} />
      {subject.kind === 'guest' ? (
        <Link {...paths.guest(cluster, subject.id)}>{word}</Link>
      ) : subject.kind === 'node' ? (
        <Link {...paths.node(cluster, subject.id)}>{word}</Link>
      ) : (
        <span>{word}</span>
      )}
    </>
  )
}
