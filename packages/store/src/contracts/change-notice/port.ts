export type NoticeLetters = 'told' | 'escalated' | 'called-off';
