import '../../styles/nested-themes.css'
import { PageHead } from '../../ui/index.ts'
import { ButtonExamples, FieldExamples, OverlayExamples } from './controls.tsx'
import { MetricExamples, StateExamples, TableExamples } from './readings.tsx'
import { StepExamples, NoticeExamples } from './texts.tsx'

/** A gallery of all UI components in both themes, for developers. Only the demo and the development server have it. */
export function KitPage() {
  return (
    <>
      <PageHead title="Kit" lead="Every component that pages are made of, in both themes." />
      <div className="grid gap-8 lg:grid-cols-2">
        {(['light', 'dark'] as const).map((theme) => (
          <section
            key={theme}
            data-theme={theme}
            aria-label={theme}
            className="min-w-0 rounded-lg border border-line bg-ground p-6 text-ink max-sm:p-4"
          >
            <Gallery />
          </section>
        ))}
      </div>
    </>
  )
}

function Gallery() {
  return (
    <>
      <ButtonExamples />
      <StateExamples />
      <FieldExamples />
      <MetricExamples />
      <TableExamples />
      <OverlayExamples />
      <NoticeExamples />
      <StepExamples />
    </>
  )
}
