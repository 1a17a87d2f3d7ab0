import type { TemplateRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import type { T } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { type Column, UntrustedText } from '../../ui/index.ts'
import { TemplateAge, TemplateClones, NewerImageNote, TemplateOriginText } from './template-details.tsx'
import { TemplateActions } from './TemplateActions.tsx'

type Given = { t: T; cluster: string; canAct: boolean; unreadGuests: number }

export const templateColumns = ({ t, cluster, canAct, unreadGuests }: Given): readonly Column<TemplateRow>[] => [
  {
    id: 'name',
    head: t('guests:name'),
    width: '15rem',
    sortBy: ({ name, id }) => name ?? id,
    cell: ({ id, name, node }) => (
      <>
        {/* On a phone the card holds other links and buttons, so it is none itself. */}
        <Link {...paths.guest(cluster, id)} data-apart>
          <UntrustedText text={name ?? id} max={63} />
        </Link>
        <span className="block text-xs font-normal text-ink-3">
          {id} · <UntrustedText text={node} max={63} />
        </span>
      </>
    ),
  },
  { id: 'origin', head: t('templates:image'), onPhone: 'below', cell: (row) => <TemplateOriginText row={row} /> },
  { id: 'news', head: t('templates:news'), onPhone: 'below', cell: (row) => <NewerImageNote row={row} /> },
  {
    id: 'age',
    head: t('templates:age'),
    onPhone: 'beside',
    from: 'lg',
    sortBy: ({ createdAt }) => createdAt,
    cell: (row) => <TemplateAge row={row} />,
  },
  {
    id: 'clones',
    head: t('templates:clones'),
    onPhone: 'below',
    sortBy: ({ clones }) => clones.length,
    cell: (row) => <TemplateClones row={row} unreadGuests={unreadGuests} />,
  },
  ...(canAct
    ? [
        {
          id: 'acts',
          head: t('guests:acts'),
          headCell: <span className="sr-only">{t('guests:acts')}</span>,
          onPhone: 'below' as const,
          align: 'end' as const,
          cell: (row: TemplateRow) => <TemplateActions row={row} />,
        },
      ]
    : []),
]
