import { findImage, imageMirrors, mirrorHasImage } from '@steward/images'
import { mirrorAddress } from '../cloud-init/fields.ts'
import { privateHostRemark } from '../external-client.ts'
import type { FormContext } from '../form/field-types.ts'
import { choice, text } from '../form/fields.ts'
import { fieldValueOf } from '../form/suggest.ts'
import { say } from '../say.ts'

function isOffered(mirror: string, about: FormContext): boolean {
  const image = findImage(fieldValueOf(about, 'image'))
  return mirror === 'vendor' || (image !== null && mirrorHasImage(mirror, image))
}

const inChina = /^Asia\/(Shanghai|Urumqi|Chongqing|Harbin|Kashgar)$/

/** The user's last choice. The vendors' servers are slow from China, so there any mirror is better than none. */
function suggestMirror(about: FormContext): string {
  const last = about.remembered?.mirror ?? null
  const known = imageMirrors.map(({ id }) => id)
  const wantsMirror =
    last === null
      ? about.locale?.endsWith('-CN') || inChina.test(Intl.DateTimeFormat().resolvedOptions().timeZone)
      : known.includes(last)
  return (
    [...(last === null ? [] : [last]), ...(wantsMirror ? known : [])].find((id) => isOffered(id, about)) ?? 'vendor'
  )
}

/** Each of the known mirrors also has the packages of Debian and Ubuntu, from which the agent is installed. */
export function suggestPackageMirror(about: FormContext): string {
  const root = imageMirrors.find(({ id }) => id === about.typed['mirror'])?.root
  const [system] = /^(?:debian|ubuntu)/.exec(fieldValueOf(about, 'image')) ?? []
  return root !== undefined && system !== undefined && about.typed['agent'] === true ? root + system : ''
}

const fromCatalog = (about: FormContext): boolean => findImage(fieldValueOf(about, 'image')) !== null

export const mirrorShape = {
  mirror: choice(
    (['vendor', 'nju', 'ustc', 'tuna', 'other'] as const).map((value) => ({
      value,
      label: `template.mirror-${value}` as const,
    })),
    {
      label: 'template.mirror',
      shown: fromCatalog,
      offers: isOffered,
      suggest: suggestMirror,
      refused: (id, about) => (isOffered(id, about) ? null : say('template.mirror-lacks')),
    },
  ).default('vendor'),
  mirrorUrl: text({
    label: 'template.mirror-url',
    help: 'template.mirror-url-why',
    pattern: mirrorAddress,
    rule: say('template.mirror-rule'),
    remark: privateHostRemark,
    shown: (about) => fromCatalog(about) && about.typed['mirror'] === 'other',
    suggest: ({ remembered }) => remembered?.mirrorUrl ?? null,
  }).optional(),
}
