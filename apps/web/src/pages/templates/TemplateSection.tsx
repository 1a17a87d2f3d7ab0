import type { GuestRow } from '@steward/contracts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { ButtonLink, KeyValues, Loading, RunTexts, Section } from '../../ui/index.ts'
import { Age, Clones, News, Origin } from './about.tsx'
import { useTemplates } from './use-templates.ts'

/** On a template's own page: the same details as in the template list, and a link to that list. */
export function TemplateSection({ guest }: { guest: GuestRow }) {
  const t = useT()
  const cluster = useClusterId()
  const { data, isPending } = useTemplates()
  const row = data?.rows.find(({ id }) => id === guest.id)
  return (
    <Section label={t('templates:template')} bare>
      {isPending && <Loading rows={3} />}
      {row && (
        <RunTexts fallback={<Loading rows={3} />}>
          <KeyValues
            rows={[
              { label: t('templates:image'), value: <Origin row={row} /> },
              { label: t('templates:news'), value: <News row={row} /> },
              { label: t('templates:age'), value: <Age row={row} /> },
              { label: t('templates:clones'), value: <Clones row={row} unreadGuests={data?.unreadGuests ?? 0} /> },
            ]}
          />
        </RunTexts>
      )}
      <p className="pt-3">
        <ButtonLink {...paths.templates(cluster)}>{t('templates:all')}</ButtonLink>
      </p>
    </Section>
  )
}
