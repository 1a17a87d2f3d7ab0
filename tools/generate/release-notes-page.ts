import { about as english } from '../../apps/web/src/messages/en/pages/about.ts'
import { releaseNotes, type ReleaseNote } from '../../apps/web/src/pages/about/release-notes.ts'
import { generatedPage } from './markdown.ts'

type Texts = Readonly<Record<keyof typeof english, string>>

export function formatReleaseNote({ keys, steps }: ReleaseNote, texts: Texts): string {
  const list = (items: readonly (keyof Texts)[]) => items.map((key) => `- ${texts[key]}`).join('\n')
  return [list(keys), ...(steps ? [`**${texts.afterUpdate}**`, list(steps)] : [])].join('\n\n')
}

export const releaseNotesPage = (): string =>
  generatedPage(
    'Release notes',
    'You can [update](../install.md#update-roll-back-remove) from any version to the newest. Then follow **After the update** of each version that you have passed. For scripts, tokens and schedules, Steward opens one problem with the button _Finish the update_. _About Steward_ has these notes in Chinese too.',
    releaseNotes.map((note) => `## ${note.version}\n\n${formatReleaseNote(note, english)}`).join('\n\n'),
  )
