import type { GuestRow } from '@steward/contracts'
import { useClusterId, QueryBoundary } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { ButtonLink, KeyValues, Loading, WithRunStrings, Section } from '../../ui/index.ts'
import { TemplateAge, TemplateClones, NewerImageNote, TemplateOriginText } from './template-details.tsx'
import { useTemplates } from './use-templates.ts'

/** On a template's own page: the same details as in the template list, and a link to that list. */
export function TemplateSection({ guest }: { guest: GuestRow }) {
  const t = useT()
  const cluster = useClusterId()
  const query = useTemplates()
  const row = query.data?.rows.find(({ id }) => id === guest.id)
  return (
    <Section label={t('templates:template')} bare>
      <QueryBoundary query={query} />
      {row && (
        <WithRunStrings fallback={<Loading rows={3} />}>
          <KeyValues
            rows={[
              { label: t('templates:image'), value: <TemplateOriginText row={row} /> },
              { label: t('templates:news'), value: <NewerImageNote row={row} /> },
              { label: t('templates:age'), value: <TemplateAge row={row} /> },
              {
                label: t('templates:clones'),
                value: <TemplateClones row={row} unreadGuests={query.data?.unreadGuests ?? 0} />,
              },
            ]}
          />
        </WithRunStrings>
      )}
      <p className="pt-3">
        <ButtonLink {...paths.templates(cluster)}>{t('templates:all')}</ButtonLink>
      </p>
    </Section>
  )
}
