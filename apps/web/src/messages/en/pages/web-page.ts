export const webPage = {
  add: 'Add link',
  edit: 'Edit web page',
  confirm: 'Confirm',
  proposed: 'Proposed from the notes or name, not confirmed yet',
  proposals: 'Proposed addresses',
  title: 'Web page of {{name}}',
  address: 'Address',
  hint: 'The link is added to the notes in PVE, and checked every minute',
  invalid: 'Enter an http or https address without a password, up to 500 characters',
  unchecked: 'not checked',
  'never-reached': 'not checked: never reached',
  'needs-approval': 'not checked: needs an administrator’s approval',
  approve: 'Approve checks',
  approveLead:
    'Steward will request this address every minute, also inside your private network. Everyone who can see the guest can see the HTTP status.',
  remove: 'Remove link',
} as const
