/**
 * Other names by which a list of people may call a country. First the formal names, from the same source as the short
 * names in `country-list.rules.ts`, without their articles; then common, former and abbreviated names that Unicode CLDR
 * does not have. A name that stands for several countries is listed with each of them.
 */
export const COUNTRY_ALIASES = `
AD|Principality of Andorra|Principauté d'Andorre|Principado de Andorra|إمارة أندورا
AF|Islamic Republic of Afghanistan|République islamique d'Afghanistan|República Islámica del Afganistán|جمهورية أفغانستان الإسلامية
AL|Republic of Albania|République d'Albanie|República de Albania|جمهورية ألبانيا
AM|Republic of Armenia|République d'Arménie|República de Armenia|جمهورية أرمينيا
AO|Republic of Angola|République d'Angola|República de Angola|جمهورية أنغولا
AR|Argentine Republic|République argentine|República Argentina|جمهورية الأرجنتين
AT|Republic of Austria|République d'Autriche|República de Austria|جمهورية النمسا
AZ|Republic of Azerbaijan|République d'Azerbaïdjan|República de Azerbaiyán|جمهورية أذربيجان
BD|People's Republic of Bangladesh|République populaire du Bangladesh|República Popular de Bangladesh|جمهورية بنغلاديش الشعبية
BE|Kingdom of Belgium|Royaume de Belgique|Reino de Bélgica|مملكة بلجيكا
BG|Republic of Bulgaria|République de Bulgarie|República de Bulgaria|جمهورية بلغاريا
BH|Kingdom of Bahrain|Royaume de Bahreïn|Reino de Bahrein|مملكة البحرين
BI|Republic of Burundi|République du Burundi|República de Burundi|جمهورية بوروندي
BJ|Republic of Benin|République du Bénin|República de Benin|جمهورية بنن
BO|Plurinational State of Bolivia|État plurinational de Bolivie|Estado Plurinacional de Bolivia|دولة بوليفيا المتعددة القوميات
BR|Federative Republic of Brazil|République fédérative du Brésil|República Federativa del Brasil|جمهورية البرازيل الاتحادية
BS|Commonwealth of the Bahamas|Commonwealth des Bahamas|Commonwealth de las Bahamas|كمنولث جزر البهاما
BT|Kingdom of Bhutan|Royaume du Bhoutan|Reino de Bhután|مملكة بوتان
BW|Republic of Botswana|République du Botswana|República de Botswana|جمهورية بوتسوانا
BY|Republic of Belarus|République du Bélarus|República de Belarús|جمهورية بيلاروس
CG|Republic of the Congo|République du Congo|República del Congo|جمهورية الكونغو
CH|Swiss Confederation|Confédération suisse|Confederación Suiza|الاتحاد السويسري
CL|Republic of Chile|République du Chili|República de Chile|جمهورية شيلي
CM|Republic of Cameroon|République du Cameroun|República del Camerún|جمهورية الكاميرون
CN|People's Republic of China|République populaire de Chine|República Popular China|جمهورية الصين الشعبية
CO|Republic of Colombia|République de Colombie|República de Colombia|جمهورية كولومبيا
CR|Republic of Costa Rica|République du Costa Rica|República de Costa Rica|جمهورية كوستاريكا
CU|Republic of Cuba|République de Cuba|República de Cuba|جمهورية كوبا
CV|Republic of Cabo Verde|République de Cabo Verde|República de Cabo Verde|جمهورية كابو فيردي
CY|Republic of Cyprus|République de Chypre|República de Chipre|جمهورية قبرص
CZ|Czech Republic|République tchèque|República Checa|الجمهورية التشيكية
DE|Federal Republic of Germany|République fédérale d'Allemagne|República Federal de Alemania|جمهورية ألمانيا الاتحادية
DJ|Republic of Djibouti|République de Djibouti|República de Djibouti|جمهورية جيبوتي
DK|Kingdom of Denmark|Royaume du Danemark|Reino de Dinamarca|مملكة الدانمرك
DM|Commonwealth of Dominica|Commonwealth de Dominique|Commonwealth de Dominica|كمنولث دومينيكا
DZ|People's Democratic Republic of Algeria|République algérienne démocratique et populaire|República Argelina Democrática y Popular|الجمهورية الجزائرية الديمقراطية الشعبية
EC|Republic of Ecuador|République de l'Équateur|República del Ecuador|جمهورية إكوادور
EE|Republic of Estonia|République d'Estonie|República de Estonia|جمهورية إستونيا
EG|Arab Republic of Egypt|République arabe d'Égypte|República Árabe de Egipto|جمهورية مصر العربية
ER|State of Eritrea|État d'Érythrée|Estado de Eritrea|دولة إريتريا
ES|Kingdom of Spain|Royaume d'Espagne|Reino de España|مملكة إسبانيا
ET|Federal Democratic Republic of Ethiopia|République fédérale démocratique d'Éthiopie|República Democrática Federal de Etiopía|جمهورية إثيوبيا الديمقراطية الاتحادية
FI|Republic of Finland|République de Finlande|República de Finlandia|جمهورية فنلندا
FJ|Republic of Fiji|République des Fidji|República de Fiji|جمهورية فيجي
FM|Federated States of Micronesia|États fédérés de Micronésie|Estados Federados de Micronesia|ولايات ميكرونيزيا الموحدة
FR|French Republic|République française|República Francesa|الجمهورية الفرنسية
GA|Gabonese Republic|République gabonaise|República Gabonesa|جمهورية الغابون
GH|Republic of Ghana|République du Ghana|República de Ghana|جمهورية غانا
GM|Republic of the Gambia|République de Gambie|República de Gambia|جمهورية غامبيا
GN|Republic of Guinea|République de Guinée|República de Guinea|جمهورية غينيا
GQ|Republic of Equatorial Guinea|République de Guinée équatoriale|República de Guinea Ecuatorial|جمهورية غينيا الاستوائية
GR|Hellenic Republic|République hellénique|República Helénica|الجمهورية الهيلينية
GT|Republic of Guatemala|République du Guatemala|República de Guatemala|جمهورية غواتيمالا
GW|Republic of Guinea-Bissau|République de Guinée-Bissau|República de Guinea-Bissau|جمهورية غينيا - بيساو
GY|Co-operative Republic of Guyana|République coopérative du Guyana|República Cooperativa de Guyana|جمهورية غيانا التعاونية
HN|Republic of Honduras|République du Honduras|República de Honduras|جمهورية هندوراس
HR|Republic of Croatia|République de Croatie|República de Croacia|جمهورية كرواتيا
HT|Republic of Haiti|République d'Haïti|República de Haití|جمهورية هايتي
ID|Republic of Indonesia|République d'Indonésie|República de Indonesia|جمهورية إندونيسيا
IL|State of Israel|État d'Israël|Estado de Israel|دولة إسرائيل
IN|Republic of India|République de l'Inde|República de la India|جمهورية الهند
IQ|Republic of Iraq|République d'Iraq|República del Iraq|جمهورية العراق
IR|Islamic Republic of Iran|République islamique d'Iran|República Islámica del Irán|جمهورية إيران الإسلامية
IS|Republic of Iceland|République d'Islande|República de Islandia|جمهورية آيسلندا
IT|Republic of Italy|République italienne|República Italiana|جمهورية إيطاليا
JO|Hashemite Kingdom of Jordan|Royaume hachémite de Jordanie|Reino Hachemita de Jordania|المملكة الأردنية الهاشمية
KE|Republic of Kenya|République du Kenya|República de Kenya|جمهورية كينيا
KG|Kyrgyz Republic|République kirghize|República Kirguisa|جمهورية قيرغيزستان
KH|Kingdom of Cambodia|Royaume du Cambodge|Reino de Camboya|مملكة كمبوديا
KI|Republic of Kiribati|République de Kiribati|República de Kiribati|جمهورية كيريباس
KM|Union of the Comoros|Union des Comores|Unión de las Comoras|اتحاد جزر القمر
KW|State of Kuwait|État du Koweït|Estado de Kuwait|دولة الكويت
KZ|Republic of Kazakhstan|République du Kazakhstan|República de Kazajstán|جمهورية كازاخستان
LB|Lebanese Republic|République libanaise|República Libanesa|الجمهورية اللبنانية
LI|Principality of Liechtenstein|Principauté du Liechtenstein|Principado de Liechtenstein|إمارة ليختنشتاين
LK|Democratic Socialist Republic of Sri Lanka|République socialiste démocratique de Sri Lanka|República Socialista Democrática de Sri Lanka|جمهورية سري لانكا الاشتراكية الديمقراطية
LR|Republic of Liberia|République du Libéria|República de Liberia|جمهورية ليبريا
LS|Kingdom of Lesotho|Royaume du Lesotho|Reino de Lesotho|مملكة ليسوتو
LT|Republic of Lithuania|République de Lituanie|República de Lituania|جمهورية ليتوانيا
LU|Grand Duchy of Luxembourg|Grand-Duché de Luxembourg|Gran Ducado de Luxemburgo|دوقية لكسمبرغ الكبرى
LV|Republic of Latvia|République de Lettonie|República de Letonia|جمهورية لاتفيا
LY|State of Libya|État de Libye|Estado de Libia|دولة ليبيا
MA|Kingdom of Morocco|Royaume du Maroc|Reino de Marruecos|المملكة المغربية
MC|Principality of Monaco|Principauté de Monaco|Principado de Mónaco|إمارة موناكو
MG|Republic of Madagascar|République de Madagascar|República de Madagascar|جمهورية مدغشقر
MH|Republic of the Marshall Islands|République des Îles Marshall|República de las Islas Marshall|جمهورية جزر مارشال
MK|Republic of North Macedonia|République de Macédoine du Nord|República de Macedonia del Norte|جمهورية مقدونيا الشمالية
ML|Republic of Mali|République du Mali|República de Malí|جمهورية مالي
MM|Republic of the Union of Myanmar|République de l'Union du Myanmar|República de la Unión de Myanmar|جمهورية اتحاد ميانمار
MR|Islamic Republic of Mauritania|République islamique de Mauritanie|República Islámica de Mauritania|الجمهورية الإسلامية الموريتانية
MT|Republic of Malta|République de Malte|República de Malta|جمهورية مالطة
MU|Republic of Mauritius|République de Maurice|República de Mauricio|جمهورية موريشيوس
MV|Republic of Maldives|République des Maldives|República de Maldivas|جمهورية ملديف
MW|Republic of Malawi|République du Malawi|República de Malawi|جمهورية ملاوي
MX|United Mexican States|États-Unis du Mexique|Estados Unidos Mexicanos|الولايات المتحدة المكسيكية
MZ|Republic of Mozambique|République du Mozambique|República de Mozambique|جمهورية موزامبيق
NA|Republic of Namibia|République de Namibie|República de Namibia|جمهورية ناميبيا
NE|Republic of the Niger|République du Niger|República del Níger|جمهورية النيجر
NG|Federal Republic of Nigeria|République fédérale du Nigéria|República Federal de Nigeria|جمهورية نيجيريا الاتحادية
NI|Republic of Nicaragua|République du Nicaragua|República de Nicaragua|جمهورية نيكاراغوا
NL|Kingdom of the Netherlands|Royaume des Pays-Bas|Reino de los Países Bajos|مملكة هولندا
NO|Kingdom of Norway|Royaume de Norvège|Reino de Noruega|مملكة النرويج
NR|Republic of Nauru|République de Nauru|República de Nauru|جمهورية ناورو
OM|Sultanate of Oman|Sultanat d'Oman|Sultanía de Omán|سلطنة عمان
PA|Republic of Panama|République du Panama|República de Panamá|جمهورية بنما
PE|Republic of Peru|République du Pérou|República del Perú|جمهورية بيرو
PG|Independent State of Papua New Guinea|État indépendant de Papouasie-Nouvelle-Guinée|Estado Independiente de Papua Nueva Guinea|دولة بابوا غينيا الجديدة المستقلة
PH|Republic of the Philippines|République des Philippines|República de Filipinas|جمهورية الفلبين
PK|Islamic Republic of Pakistan|République islamique du Pakistan|República Islámica del Pakistán|جمهورية باكستان الإسلامية
PL|Republic of Poland|République de Pologne|República de Polonia|جمهورية بولندا
PT|Portuguese Republic|République portugaise|República Portuguesa|جمهورية البرتغال
PW|Republic of Palau|République des Palaos|República de Palau|جمهورية بالاو
PY|Republic of Paraguay|République du Paraguay|República del Paraguay|جمهورية باراغواي
QA|State of Qatar|État du Qatar|Estado de Qatar|دولة قطر
RS|Republic of Serbia|République de Serbie|República de Serbia|جمهورية صربيا
RW|Republic of Rwanda|République du Rwanda|República de Rwanda|جمهورية رواندا
SA|Kingdom of Saudi Arabia|Royaume d'Arabie saoudite|Reino de la Arabia Saudita|المملكة العربية السعودية
SC|Republic of Seychelles|République des Seychelles|República de Seychelles|جمهورية سيشيل
SD|Republic of the Sudan|République du Soudan|República del Sudán|جمهورية السودان
SE|Kingdom of Sweden|Royaume de Suède|Reino de Suecia|مملكة السويد
SG|Republic of Singapore|République de Singapour|República de Singapur|جمهورية سنغافورة
SI|Republic of Slovenia|République de Slovénie|República de Eslovenia|جمهورية سلوفينيا
SK|Slovak Republic|République slovaque|República Eslovaca|الجمهورية السلوفاكية
SL|Republic of Sierra Leone|République de Sierra Leone|República de Sierra Leona|جمهورية سيراليون
SM|Republic of San Marino|République de Saint-Marin|República de San Marino|جمهورية سان مارينو
SN|Republic of Senegal|République du Sénégal|República del Senegal|جمهورية السنغال
SO|Federal Republic of Somalia|République fédérale de Somalie|República Federal de Somalia|جمهورية الصومال الاتحادية
SR|Republic of Suriname|République du Suriname|República de Suriname|جمهورية سورينام
SS|Republic of South Sudan|République du Soudan du Sud|República de Sudán del Sur|جمهورية جنوب السودان
ST|Democratic Republic of Sao Tome and Principe|République démocratique de Sao Tomé-et-Principe|República Democrática de Santo Tomé y Príncipe|جمهورية سان تومي وبرينسيبي الديمقراطية
SV|Republic of El Salvador|République d'El Salvador|República de El Salvador|جمهورية السلفادور
SZ|Kingdom of Eswatini|Royaume d'Eswatini|Reino de Eswatini|مملكة إسواتيني
TD|Republic of Chad|République du Tchad|República del Chad|جمهورية تشاد
TG|Togolese Republic|République togolaise|República Togolesa|جمهورية توغو
TH|Kingdom of Thailand|Royaume de Thaïlande|Reino de Tailandia|مملكة تايلند
TJ|Republic of Tajikistan|République du Tadjikistan|República de Tayikistán|جمهورية طاجيكستان
TL|Democratic Republic of Timor-Leste|République démocratique du Timor-Leste|República Democrática de Timor-Leste|جمهورية تيمور - ليشتي الديمقراطية
TN|Republic of Tunisia|République tunisienne|República de Túnez|الجمهورية التونسية
TO|Kingdom of Tonga|Royaume des Tonga|Reino de Tonga|مملكة تونغا
TT|Republic of Trinidad and Tobago|République de Trinité-et-Tobago|República de Trinidad y Tabago|جمهورية ترينيداد وتوباغو
UG|Republic of Uganda|République de l'Ouganda|República de Uganda|جمهورية أوغندا
UY|Eastern Republic of Uruguay|République orientale de l'Uruguay|República Oriental del Uruguay|جمهورية أوروغواي الشرقية
UZ|Republic of Uzbekistan|République d'Ouzbékistan|República de Uzbekistán|جمهورية أوزبكستان
VE|Bolivarian Republic of Venezuela|République bolivarienne du Venezuela|República Bolivariana de Venezuela|جمهورية فنزويلا البوليفارية
VN|Socialist Republic of Viet Nam|République socialiste du Viet Nam|República Socialista de Viet Nam|جمهورية فييت نام الاشتراكية
VU|Republic of Vanuatu|République de Vanuatu|República de Vanuatu|جمهورية فانواتو
WS|Independent State of Samoa|État indépendant du Samoa|Estado Independiente de Samoa|دولة ساموا المستقلة
YE|Republic of Yemen|République du Yémen|República del Yemen|الجمهورية اليمنية
ZA|Republic of South Africa|République sud-africaine|República de Sudáfrica|جمهورية جنوب أفريقيا
ZM|Republic of Zambia|République de Zambie|República de Zambia|جمهورية زامبيا
ZW|Republic of Zimbabwe|République du Zimbabwe|República de Zimbabwe|جمهورية زمبابوي
AE|UAE|EAU|الإمارات
BY|روسيا البيضاء
CD|DRC|RDC|DR Congo|RD Congo|Zaire|Zaïre|الكونغو الديمقراطية
CF|CAR|RCA
CI|Ivory Coast|Costa de Marfil|ساحل العاج
CN|PRC
CV|Cape Verde|Cap-Vert|الرأس الأخضر
CZ|Czech Republic|République tchèque|República Checa|جمهورية التشيك
GB|UK|Great Britain|Britain|Grande-Bretagne|Gran Bretaña|بريطانيا
HU|المجر
IE|Republic of Ireland|République d'Irlande|República de Irlanda
KP|DPRK|RPDC|Korea|Corée|Corea|كوريا
KR|ROK|Korea|Corée|Corea|كوريا
LA|Lao PDR|RDP lao
LY|Libyan Arab Jamahiriya|Jamahiriya arabe libyenne
MF|Saint Martin|San Martín
MK|Macedonia|Macédoine|مقدونيا|FYROM|The former Yugoslav Republic of Macedonia
MM|Burma|Birmanie|Birmania|بورما
MU|Île Maurice
NL|Holland|Hollande|Holanda
PS|Palestine|Palestina|فلسطين
SA|KSA|السعودية
SX|Saint Martin|San Martín
SZ|Swaziland|Suazilandia|سوازيلند|سوازيلاند
TL|East Timor|Timor oriental|تيمور الشرقية
TR|Turkey|Turquie|Turquía|Republic of Türkiye|République de Türkiye|República de Türkiye|جمهورية تركيا
TW|Taiwan, Province of China|Taïwan, province de Chine|Taiwán, provincia de China
US|USA|America|Amérique|EE UU|EEUU|EUA|أمريكا
VA|Vatican|Vaticano|الفاتيكان|Vatican City State|État de la Cité du Vatican|Estado de la Ciudad del Vaticano
VA|Holy See (Vatican City State)|Saint-Siège (État de la Cité du Vatican)|Santa Sede (Estado de la Ciudad del Vaticano)
VG|Virgin Islands|Îles Vierges|Islas Vírgenes|جزر فرجن
VI|Virgin Islands|Îles Vierges|Islas Vírgenes|جزر فرجن
ZA|RSA
`;
